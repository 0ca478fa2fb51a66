/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.sluice.mqtt.deliver.Outgoing;
import io.sluice.mqtt.message.MessageProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Converts between Netty's properties and those of a message. */
final class Properties {
    private Properties() {}

    /** Null if it is absent. */
    static Long unsigned(MqttProperties properties, int id) {
        Integer value = value(properties, id, Integer.class);
        return value == null ? null : Long.valueOf(Integer.toUnsignedLong(value));
    }

    static long unsigned(MqttProperties properties, int id, long otherwise) {
        return Objects.requireNonNullElse(unsigned(properties, id), otherwise);
    }

    static <T> T value(MqttProperties properties, int id, Class<T> type) {
        MqttProperties.MqttProperty<?> property = properties.getProperty(id);
        return property == null ? null : type.cast(property.value());
    }

    static MessageProperties ofMessage(MqttProperties properties) {
        if (properties.isEmpty()) {
            return MessageProperties.NONE;
        }
        List<MessageProperties.UserProperty> user = new ArrayList<>();
        for (MqttProperties.MqttProperty<?> each : properties.getProperties(MqttProperties.USER_PROPERTY)) {
            MqttProperties.StringPair pair = (MqttProperties.StringPair) each.value();
            user.add(new MessageProperties.UserProperty(pair.key, pair.value));
        }
        return new MessageProperties(
                value(properties, MqttProperties.PAYLOAD_FORMAT_INDICATOR, Integer.class),
                unsigned(properties, MqttProperties.PUBLICATION_EXPIRY_INTERVAL),
                value(properties, MqttProperties.CONTENT_TYPE, String.class),
                value(properties, MqttProperties.RESPONSE_TOPIC, String.class),
                value(properties, MqttProperties.CORRELATION_DATA, byte[].class),
                user);
    }

    /** @param nowMs the time of day, to deduct the wait from the expiry */
    static MqttProperties ofPacket(Outgoing packet, long nowMs) {
        MessageProperties own = packet.stored().message().properties();
        MqttProperties properties = new MqttProperties();
        if (own.payloadFormat() != null) {
            add(properties, MqttProperties.PAYLOAD_FORMAT_INDICATOR, own.payloadFormat());
        }
        if (own.expirySeconds() != null) {
            long waited = Math.max(0, nowMs - Math.max(0, packet.stored().timestampMs())) / 1000;
            add(properties, MqttProperties.PUBLICATION_EXPIRY_INTERVAL, Math.max(0, own.expirySeconds() - waited));
        }
        add(properties, MqttProperties.CONTENT_TYPE, own.contentType());
        add(properties, MqttProperties.RESPONSE_TOPIC, own.responseTopic());
        if (own.correlationData() != null) {
            properties.add(new MqttProperties.BinaryProperty(MqttProperties.CORRELATION_DATA, own.correlationData()));
        }
        own.user().forEach(each -> properties.add(new MqttProperties.UserProperty(each.name(), each.value())));
        packet.identifiers().forEach(each -> add(properties, MqttProperties.SUBSCRIPTION_IDENTIFIER, each));
        return properties;
    }

    /** The bytes of what {@link #ofPacket} returns, without their length. */
    static long sizeOf(Outgoing packet) {
        MessageProperties own = packet.stored().message().properties();
        long size = (own.payloadFormat() == null ? 0 : 2)
                + (own.expirySeconds() == null ? 0 : 5)
                + sizeOf(own.contentType())
                + sizeOf(own.responseTopic())
                + (own.correlationData() == null ? 0L : 3 + own.correlationData().length);
        for (MessageProperties.UserProperty each : own.user()) {
            size += sizeOf(each.name()) + sizeOf(each.value()) - 1;
        }
        for (int identifier : packet.identifiers()) {
            size += 1 + varIntSize(identifier);
        }
        return size;
    }

    static int sizeOf(String property) {
        return property == null ? 0 : 3 + ByteBufUtil.utf8Bytes(property);
    }

    static int varIntSize(long value) {
        return value < 1 << 7 ? 1 : value < 1 << 14 ? 2 : value < 1 << 21 ? 3 : 4;
    }

    static void add(MqttProperties properties, int id, long value) {
        properties.add(new MqttProperties.IntegerProperty(id, (int) value));
    }

    /** Does nothing if the value is null. */
    static void add(MqttProperties properties, int id, String value) {
        if (value != null) {
            properties.add(new MqttProperties.StringProperty(id, value));
        }
    }
}
