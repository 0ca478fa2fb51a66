/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.sluice.mqtt.connection.PacketException;
import java.nio.charset.StandardCharsets;

/** Walks over the fields of a packet without moving its buffer, and throws a {@link PacketException} at one that is not well-formed. */
final class PacketFields {
    private static final int VARIABLE_BYTES_MAX = 4;

    private final ByteBuf packet;
    private final int end;
    private int at;

    PacketFields(ByteBuf packet, int from, int end) {
        this.packet = packet;
        this.at = from;
        this.end = end;
    }

    static PacketException malformed(String message) {
        return new PacketException(PacketException.MALFORMED, message);
    }

    static PacketException protocolError(String message) {
        return new PacketException(PacketException.PROTOCOL_ERROR, message);
    }

    boolean hasMore() {
        return at < end;
    }

    /** Returns where the skipped bytes begin. */
    private int skip(int bytes) {
        if (bytes > end - at) {
            throw malformed("a field is longer than its packet or its properties");
        }
        at += bytes;
        return at - bytes;
    }

    /** The next bytes, as fields of their own. */
    PacketFields section(int bytes) {
        int from = skip(bytes);
        return new PacketFields(packet, from, at);
    }

    int oneByte() {
        return packet.getUnsignedByte(skip(1));
    }

    int twoBytes() {
        return packet.getUnsignedShort(skip(Short.BYTES));
    }

    int fourBytes() {
        return packet.getInt(skip(Integer.BYTES));
    }

    /** @param shortest whether it must use as few bytes as possible, which only MQTT 5 demands */
    int variableInteger(boolean shortest) {
        int value = 0;
        for (int i = 0; i < VARIABLE_BYTES_MAX; i++) {
            int digit = oneByte();
            if (shortest && i > 0 && digit == 0) {
                throw malformed("a variable byte integer has more bytes than it needs");
            }
            value |= (digit & 0x7F) << (7 * i);
            if (digit < 0x80) {
                return value;
            }
        }
        throw malformed("a variable byte integer has more than four bytes");
    }

    void binary() {
        skip(twoBytes());
    }

    /** Returns its length in bytes. */
    int string() {
        int length = twoBytes();
        if (!ByteBufUtil.isText(packet, skip(length), length, StandardCharsets.UTF_8) || lastContains(length, 0)) {
            throw malformed("a string is not valid UTF-8, or contains U+0000");
        }
        return length;
    }

    /** Returns its length in bytes. */
    int topicName() {
        int length = string();
        if (lastContains(length, '+') || lastContains(length, '#')) {
            throw protocolError("a topic name contains a wildcard");
        }
        return length;
    }

    /** The string of this length that was just passed. */
    String last(int length) {
        return packet.toString(at - length, length, StandardCharsets.UTF_8);
    }

    private boolean lastContains(int length, int character) {
        return packet.indexOf(at - length, at, (byte) character) >= 0;
    }
}
