/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttConnAckVariableHeader;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import io.netty.handler.codec.mqtt.MqttSubAckPayload;
import io.netty.handler.codec.mqtt.MqttUnsubAckMessage;
import io.netty.handler.codec.mqtt.MqttUnsubAckPayload;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.deliver.Outgoing;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the packets for one client, in its version of the protocol and within its limits. */
final class Packets {
    /** A header of five bytes, a packet id, a reason code and the length of the properties. */
    private static final int ACK_OVERHEAD_BYTES = 12;

    private static final int ALIAS_BYTES = 3;
    private static final int ALIASED_TOPIC_LENGTH_MAX = 512;

    private final Terms terms;
    private final Map<String, Integer> aliases;

    Packets(Terms terms) {
        this.terms = terms;
        this.aliases = terms.aliasesMax() == 0 ? Map.of() : new HashMap<>(0);
    }

    MqttMessage connAck(boolean sessionPresent, MqttLimits limits) {
        // MQTT 3.1 has no flag for a session that is present.
        return connAck(0, sessionPresent && terms.version() > 3, terms.forConnAck(limits));
    }

    /** Null where the connection is only closed. Many clients never return after a refusal, so a passing state gets none. */
    MqttMessage refusal(Reason reason) {
        int code = reason.code();
        if (reason.isRetriable()) {
            return null;
        } else if (terms.version5()) {
            boolean ofDisconnect = code == Reason.SESSION_TAKEN_OVER || code == Reason.ADMINISTRATIVE_ACTION;
            return connAck(
                    ofDisconnect
                            ? Reason.SERVER_UNAVAILABLE
                            : code == Reason.TOPIC_ALIAS_INVALID ? Reason.PROTOCOL_ERROR : code,
                    false,
                    explanation(reason));
        }
        int older = switch (code) {
            case Reason.MALFORMED_PACKET, Reason.PROTOCOL_ERROR, Reason.PACKET_TOO_LARGE, Reason.TOPIC_NAME_INVALID ->
                0;
            case Reason.UNSUPPORTED_PROTOCOL_VERSION -> 1;
            case Reason.CLIENT_IDENTIFIER_NOT_VALID -> 2;
            case Reason.BAD_USER_NAME_OR_PASSWORD -> 4;
            case Reason.NOT_AUTHORIZED -> 5;
            default -> 3;
        };
        return older == 0 ? null : connAck(older, false, MqttProperties.NO_PROPERTIES);
    }

    private static MqttMessage connAck(int code, boolean sessionPresent, MqttProperties properties) {
        return new MqttConnAckMessage(
                header(MqttMessageType.CONNACK),
                new MqttConnAckVariableHeader(MqttConnectReturnCode.valueOf((byte) code), sessionPresent, properties));
    }

    /** Null for 3.1.1. */
    MqttMessage disconnect(Reason reason) {
        // The standard has the code "server unavailable" only for CONNACK.
        int code = reason.code() == Reason.SERVER_UNAVAILABLE ? Reason.SERVER_BUSY : reason.code();
        return terms.version5()
                ? new MqttMessage(
                        header(MqttMessageType.DISCONNECT),
                        new MqttReasonCodeAndPropertiesVariableHeader((byte) code, explanation(reason)))
                : null;
    }

    MqttMessage ack(MqttMessageType type, int packetId, Reason reason) {
        MqttProperties properties = terms.explains() ? explanation(reason) : MqttProperties.NO_PROPERTIES;
        return new MqttMessage(
                header(type), new MqttPubReplyMessageVariableHeader(packetId, (byte) reason.code(), properties));
    }

    MqttMessage subAck(int packetId, List<Integer> codes) {
        List<Integer> known = terms.version5()
                ? codes
                : codes.stream()
                        .map(code -> Math.min(code, Reason.UNSPECIFIED_ERROR))
                        .toList();
        return new MqttSubAckMessage(
                header(MqttMessageType.SUBACK),
                new MqttMessageIdAndPropertiesVariableHeader(packetId, null),
                new MqttSubAckPayload(known));
    }

    MqttMessage unsubAck(int packetId, List<Integer> codes) {
        return new MqttUnsubAckMessage(
                header(MqttMessageType.UNSUBACK),
                new MqttMessageIdAndPropertiesVariableHeader(packetId, null),
                new MqttUnsubAckPayload(codes.stream().map(Integer::shortValue).toList()));
    }

    /** @param moreProperties the bytes of properties that are not those of the message */
    long sizeOf(Outgoing packet, int moreProperties) {
        Message message = packet.stored().message();
        long rest =
                2L + ByteBufUtil.utf8Bytes(message.topic()) + (packet.qos() == 0 ? 0 : 2) + message.payload().length;
        if (terms.version5()) {
            long properties = Properties.sizeOf(packet) + moreProperties;
            rest += Properties.varIntSize(properties) + properties;
        }
        return 1 + Properties.varIntSize(rest) + rest;
    }

    /** The first topics get the aliases, and keep them. */
    MqttMessage publish(Outgoing packet, InstantSource clock) {
        Message message = packet.stored().message();
        String topic = message.topic();
        MqttProperties properties =
                terms.version5() ? Properties.ofPacket(packet, clock.millis()) : MqttProperties.NO_PROPERTIES;
        Integer alias = aliases.get(topic);
        if ((alias != null || (aliases.size() < terms.aliasesMax() && topic.length() <= ALIASED_TOPIC_LENGTH_MAX))
                && sizeOf(packet, ALIAS_BYTES) <= terms.packetMax()) {
            aliases.putIfAbsent(topic, aliases.size() + 1);
            Properties.add(properties, MqttProperties.TOPIC_ALIAS, aliases.get(topic));
            topic = alias == null ? topic : "";
        }
        return new MqttPublishMessage(
                new MqttFixedHeader(
                        MqttMessageType.PUBLISH, packet.duplicate(), MqttQoS.valueOf(packet.qos()), packet.retain(), 0),
                new MqttPublishVariableHeader(topic, packet.packetId(), properties),
                Unpooled.wrappedBuffer(message.payload()));
    }

    private MqttProperties explanation(Reason reason) {
        if (reason.text() == null || ACK_OVERHEAD_BYTES + Properties.sizeOf(reason.text()) > terms.packetMax()) {
            return MqttProperties.NO_PROPERTIES;
        }
        MqttProperties properties = new MqttProperties();
        Properties.add(properties, MqttProperties.REASON_STRING, reason.text().replace('\0', '?'));
        return properties;
    }

    private static MqttFixedHeader header(MqttMessageType type) {
        MqttQoS flags = type == MqttMessageType.PUBREL ? MqttQoS.AT_LEAST_ONCE : MqttQoS.AT_MOST_ONCE;
        return new MqttFixedHeader(type, false, flags, false, 0);
    }
}
