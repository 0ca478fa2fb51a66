/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import static io.sluice.mqtt.server.PacketFields.malformed;
import static io.sluice.mqtt.server.PacketFields.protocolError;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.sluice.mqtt.connection.PacketException;
import io.sluice.mqtt.message.Reason;

/**
 * Refuses what the standards forbid in a packet from a client, as far as the packet alone shows it. Netty's decoder lets much of that
 * through, and has no reason codes. The syntax of filters is left to the connection, which refuses them one by one.
 */
final class PacketCheck {
    /** The letters {@code MQTT}. A CONNECT begins with this string, and the version follows it. */
    private static final int NAME = 0x4D515454;

    private static final int NAME_AND_VERSION_BYTES = 7;

    private static final int RESERVED = 0x01;
    private static final int WILL = 0x04;
    private static final int WILL_QOS = 0x18;
    private static final int WILL_RETAIN = 0x20;
    private static final int PASSWORD = 0x40;
    private static final int USER_NAME = 0x80;

    private static final int PUBLISH_QOS = 0x06;
    private static final int DUP = 0x08;

    private static final int OPTION_QOS = 0x03;
    private static final int NO_LOCAL = 0x04;
    private static final int RETAIN_HANDLING = 0x30;

    /** Netty's decoder drops a longer one. */
    private static final int WILL_TOPIC_BYTES_MAX = Short.MAX_VALUE;

    private PacketCheck() {}

    /** Checks the type and its flags, so that another protocol is refused before anything is buffered. */
    static void firstByte(int first, boolean connected, boolean version5) {
        int flags = first & 0x0F;
        if (first == flags) {
            throw malformed("the packet type 0 is reserved");
        }
        MqttMessageType type = MqttMessageType.valueOf(first >> 4);
        if (connected == (type == MqttMessageType.CONNECT)) {
            throw protocolError(connected ? "CONNECT is repeated" : "the first packet is not CONNECT");
        }
        boolean valid = switch (type) {
            case CONNACK, SUBACK, UNSUBACK, PINGRESP -> throw protocolError("only a server may send " + type);
            case PUBLISH -> (flags & PUBLISH_QOS) != PUBLISH_QOS && (flags & (DUP | PUBLISH_QOS)) != DUP;
            case PUBREL, SUBSCRIBE, UNSUBSCRIBE -> flags == 2;
            case AUTH -> flags == 0 && version5;
            default -> flags == 0;
        };
        if (!valid) {
            throw malformed("the first byte of " + type + " is invalid");
        }
    }

    /** MQTT 3.1 also marks a repeated PUBREL, SUBSCRIBE or UNSUBSCRIBE with DUP. Returns the first byte without that. */
    static int withoutDup(int first) {
        return isPublish(first) ? first : first & ~DUP;
    }

    static boolean isPublish(int first) {
        return first >> 4 == MqttMessageType.PUBLISH.value();
    }

    /** @param body where a CONNECT continues after its fixed header; it may be incomplete */
    static boolean showsVersion5(ByteBuf bytes, int body) {
        return bytes.writerIndex() - body >= NAME_AND_VERSION_BYTES
                && bytes.getShort(body) == Integer.BYTES
                && bytes.getInt(body + Short.BYTES) == NAME
                && bytes.getByte(body + NAME_AND_VERSION_BYTES - 1) == 5;
    }

    /** Checks one packet whose first byte has been checked. */
    static void whole(ByteBuf packet, boolean version5) {
        PacketFields fields = new PacketFields(packet, packet.readerIndex(), packet.writerIndex());
        int first = fields.oneByte();
        fields.variableInteger(version5);
        MqttMessageType type = MqttMessageType.valueOf(first >> 4);
        switch (type) {
            case CONNECT -> connect(fields, version5);
            case PUBLISH -> publish(fields, first, version5);
            case PUBACK, PUBREC, PUBREL, PUBCOMP -> {
                packetId(fields);
                reason(fields, PropertyCheck.ACKNOWLEDGEMENT, version5);
            }
            case SUBSCRIBE -> filters(fields, PropertyCheck.SUBSCRIBE, version5);
            case UNSUBSCRIBE -> filters(fields, PropertyCheck.UNSUBSCRIBE, version5);
            case DISCONNECT -> reason(fields, PropertyCheck.DISCONNECT, version5);
            case AUTH -> reason(fields, PropertyCheck.AUTH, version5);
            default -> {}
        }
        if (type != MqttMessageType.PUBLISH && fields.hasMore()) {
            throw malformed(type + " has bytes after its last field");
        }
    }

    private static void connect(PacketFields fields, boolean version5) {
        String name = fields.last(fields.string());
        int version = fields.oneByte() & ~PacketRewrites.BRIDGE;
        boolean version31 = name.equals("MQIsdp") && version == PacketRewrites.VERSION_3_1;
        if (!version5 && !version31 && !(name.equals("MQTT") && version == 4)) {
            throw new PacketException(PacketException.UNSUPPORTED_VERSION, "only MQTT 3.1, 3.1.1 and 5 are supported");
        }
        int flags = fields.oneByte();
        if ((flags & RESERVED) != 0
                || (flags & WILL_QOS) == WILL_QOS
                || ((flags & WILL) == 0 && (flags & (WILL_QOS | WILL_RETAIN)) != 0)
                || (!version5 && (flags & (USER_NAME | PASSWORD)) == PASSWORD)) {
            throw malformed("the flags of CONNECT are invalid");
        }
        fields.twoBytes();
        properties(fields, PropertyCheck.CONNECT, version5);
        if (fields.string() == 0 && version31) {
            throw new PacketException(Reason.CLIENT_IDENTIFIER_NOT_VALID, "MQTT 3.1 needs a client id");
        }
        if ((flags & WILL) != 0) {
            will(fields, version5);
        }
        if ((flags & USER_NAME) != 0) {
            fields.string();
        }
        if ((flags & PASSWORD) != 0) {
            fields.binary();
        }
    }

    private static void will(PacketFields fields, boolean version5) {
        properties(fields, PropertyCheck.WILL, version5);
        int length = fields.topicName();
        if (length == 0) {
            throw protocolError("the topic of the will is empty");
        } else if (length > WILL_TOPIC_BYTES_MAX) {
            throw new PacketException(
                    PacketException.TOO_LARGE,
                    "the topic of the will has more than " + WILL_TOPIC_BYTES_MAX + " bytes");
        }
        fields.binary();
    }

    private static void publish(PacketFields fields, int first, boolean version5) {
        int topicLength = fields.topicName();
        if ((first & PUBLISH_QOS) != 0) {
            packetId(fields);
        }
        long properties = properties(fields, PropertyCheck.PUBLISH, version5);
        if (topicLength == 0 && !PropertyCheck.has(properties, MqttProperties.TOPIC_ALIAS)) {
            throw protocolError("PUBLISH has neither a topic name nor an alias");
        }
    }

    private static void filters(PacketFields fields, PropertyCheck type, boolean version5) {
        packetId(fields);
        properties(fields, type, version5);
        if (!fields.hasMore()) {
            throw protocolError(type + " has no filter");
        }
        while (fields.hasMore()) {
            String filter = fields.last(fields.string());
            if (type == PropertyCheck.SUBSCRIBE) {
                options(fields.oneByte(), filter, version5);
            }
        }
    }

    private static void options(int options, String filter, boolean version5) {
        if (options > (version5 ? 0x3F : OPTION_QOS)) {
            throw malformed("a subscription has reserved bits");
        } else if ((options & OPTION_QOS) == OPTION_QOS || (options & RETAIN_HANDLING) == RETAIN_HANDLING) {
            throw protocolError("a subscription has QoS 3 or Retain Handling 3");
        } else if ((options & NO_LOCAL) != 0 && filter.startsWith("$share/")) {
            throw protocolError("a shared subscription has No Local");
        }
    }

    /** The reason code may be left out, and so may the properties after it. */
    private static void reason(PacketFields fields, PropertyCheck place, boolean version5) {
        if (version5 && fields.hasMore()) {
            fields.oneByte();
            if (fields.hasMore()) {
                place.check(fields);
            }
        }
    }

    private static long properties(PacketFields fields, PropertyCheck place, boolean version5) {
        return version5 ? place.check(fields) : 0;
    }

    private static void packetId(PacketFields fields) {
        if (fields.twoBytes() == 0) {
            throw protocolError("the packet identifier is 0");
        }
    }
}
