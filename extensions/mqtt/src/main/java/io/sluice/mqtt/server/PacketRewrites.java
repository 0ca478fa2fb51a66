/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Rewrites the checked packets that Netty's decoder would refuse or that are too large, so that it reads them. */
final class PacketRewrites {
    /** Mosquitto's bridges add this to the version in CONNECT. */
    static final int BRIDGE = 0x80;

    static final int VERSION_3_1 = 3;

    private PacketRewrites() {}

    /** Returns the version of a CONNECT as it was sent, and removes the mark of a bridge from the packet. */
    static int takeVersion(ByteBuf connect) {
        int body = bodyOf(connect);
        int at = body + Short.BYTES + connect.getUnsignedShort(body);
        int version = connect.getUnsignedByte(at);
        connect.setByte(at, version & ~BRIDGE);
        return version;
    }

    /** A packet that ends after so many bytes of its body, if it has more. It shares the memory of the given one. */
    static ByteBuf shortened(ByteBuf packet, int bodyBytes) {
        int body = bodyOf(packet);
        if (packet.writerIndex() - body <= bodyBytes) {
            return packet;
        }
        ByteBuf header = Unpooled.buffer().writeByte(packet.getByte(packet.readerIndex()));
        for (int rest = bodyBytes; rest > 0; rest >>>= 7) {
            header.writeByte(rest > 0x7F ? (rest & 0x7F) | 0x80 : rest);
        }
        return Unpooled.wrappedBuffer(header, packet.slice(body, bodyBytes));
    }

    private static int bodyOf(ByteBuf packet) {
        int at = packet.readerIndex() + 1;
        while (packet.getByte(at) < 0) {
            at++;
        }
        return at + 1;
    }
}
