/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import io.sluice.log.batch.Record.Header;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.MessageProperties.UserProperty;
import io.sluice.mqtt.message.TopicFilter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The headers of a message's record. Values are UTF-8 text, and what is absent or has its default is left out.
 *
 * <pre>
 *  mqtt.topic             if the key does not determine it
 *  mqtt.qos               0 or 2; the default is 1
 *  mqtt.retain            true
 *  mqtt.client.id
 *  mqtt.payload.format    0 or 1
 *  mqtt.expiry.seconds    counted from the record's timestamp
 *  mqtt.content.type
 *  mqtt.response.topic
 *  mqtt.correlation.data  any bytes
 *  NAME                   the user properties, in order
 *  mqtt.user.NAME         a user property whose name begins with "mqtt."
 * </pre>
 *
 * <p>Any producer may write these headers. One that MQTT cannot carry counts as absent, and of several the last counts.
 */
final class MessageHeaders {
    private static final String PREFIX = "mqtt.";
    private static final String TOPIC = "mqtt.topic";
    private static final String QOS = "mqtt.qos";
    static final String RETAIN = "mqtt.retain";
    static final String CLIENT_ID = "mqtt.client.id";
    private static final String PAYLOAD_FORMAT = "mqtt.payload.format";
    private static final String EXPIRY = "mqtt.expiry.seconds";
    private static final String CONTENT_TYPE = "mqtt.content.type";
    private static final String RESPONSE_TOPIC = "mqtt.response.topic";
    private static final String CORRELATION_DATA = "mqtt.correlation.data";
    private static final String ESCAPE = "mqtt.user.";
    private static final int DEFAULT_QOS = 1;
    private static final long EXPIRY_MAX = 0xFFFF_FFFFL;
    private static final int DIGITS_MAX = 10;

    private boolean namesTopic;
    private String topic;
    private Long qos;
    private boolean retain;
    private String clientId;
    private Long payloadFormat;
    private Long expirySeconds;
    private String contentType;
    private String responseTopic;
    private byte[] correlationData;
    private List<UserProperty> user;
    private List<String> dropped;

    MessageHeaders(List<Header> headers) {
        for (Header header : headers) {
            read(header);
        }
    }

    static List<Header> of(Message message, boolean withTopic) {
        MessageProperties properties = message.properties();
        List<Header> headers = new ArrayList<>(2);
        add(headers, TOPIC, withTopic ? message.topic() : null);
        add(headers, QOS, message.qos() == DEFAULT_QOS ? null : message.qos());
        add(headers, RETAIN, message.retain() ? "true" : null);
        add(headers, CLIENT_ID, message.clientId());
        add(headers, PAYLOAD_FORMAT, properties.payloadFormat());
        add(headers, EXPIRY, properties.expirySeconds());
        add(headers, CONTENT_TYPE, properties.contentType());
        add(headers, RESPONSE_TOPIC, properties.responseTopic());
        if (properties.correlationData() != null) {
            headers.add(new Header(CORRELATION_DATA, ByteBuffer.wrap(properties.correlationData())));
        }
        for (UserProperty each : properties.user()) {
            add(headers, each.name().startsWith(PREFIX) ? ESCAPE + each.name() : each.name(), each.value());
        }
        return headers;
    }

    static void add(List<Header> headers, String name, Object value) {
        if (value != null) {
            headers.add(new Header(name, MqttStrings.encode(value.toString())));
        }
    }

    /** The names of the headers that MQTT cannot carry. */
    List<String> dropped() {
        return dropped == null ? List.of() : dropped;
    }

    boolean namesTopic() {
        return namesTopic;
    }

    /** Null if the header is missing or is no topic name. */
    String topic() {
        return topic;
    }

    Message message(String mqttTopic, byte[] payload) {
        return new Message(
                mqttTopic, payload, qos == null ? DEFAULT_QOS : qos.intValue(), retain, clientId, properties());
    }

    private MessageProperties properties() {
        if (payloadFormat == null
                && expirySeconds == null
                && contentType == null
                && responseTopic == null
                && correlationData == null
                && user == null) {
            return MessageProperties.NONE;
        }
        return new MessageProperties(
                payloadFormat == null ? null : payloadFormat.intValue(),
                expirySeconds,
                contentType,
                responseTopic,
                correlationData,
                user == null ? List.of() : List.copyOf(user));
    }

    private void read(Header header) {
        ByteBuffer value = header.value();
        switch (header.key()) {
            case TOPIC -> {
                namesTopic = true;
                topic = carried(header, topicName(value));
            }
            case QOS -> qos = carried(header, number(value, 2));
            case RETAIN -> retain = Boolean.TRUE.equals(carried(header, flag(MqttStrings.decode(value))));
            case CLIENT_ID -> clientId = carried(header, MqttStrings.decode(value));
            case PAYLOAD_FORMAT -> payloadFormat = carried(header, number(value, 1));
            case EXPIRY -> expirySeconds = carried(header, number(value, EXPIRY_MAX));
            case CONTENT_TYPE -> contentType = carried(header, MqttStrings.decode(value));
            case RESPONSE_TOPIC -> responseTopic = carried(header, topicName(value));
            case CORRELATION_DATA -> correlationData = carried(header, binary(value));
            default -> readUserProperty(header);
        }
    }

    private void readUserProperty(Header header) {
        String key = header.key();
        String name = key.startsWith(ESCAPE + PREFIX) ? key.substring(ESCAPE.length()) : key;
        String text = header.value() == null ? "" : MqttStrings.decode(header.value());
        if (text != null && MqttStrings.isValid(name)) {
            user = user == null ? new ArrayList<>() : user;
            user.add(new UserProperty(name, text));
        } else {
            drop(header);
        }
    }

    /** @param parsed null if the header has no value, or one that MQTT cannot carry */
    private <T> T carried(Header header, T parsed) {
        if (parsed == null && header.value() != null) {
            drop(header);
        }
        return parsed;
    }

    private void drop(Header header) {
        dropped = dropped == null ? new ArrayList<>() : dropped;
        dropped.add(header.key());
    }

    private static byte[] binary(ByteBuffer value) {
        return value == null || value.remaining() > MqttStrings.BYTES_MAX ? null : MqttStrings.bytes(value);
    }

    private static Boolean flag(String text) {
        return ("true".equals(text) || "false".equals(text)) ? Boolean.valueOf(text) : null;
    }

    private static String topicName(ByteBuffer value) {
        String name = MqttStrings.decode(value);
        return name != null && TopicFilter.isTopicName(name) ? name : null;
    }

    private static Long number(ByteBuffer digits, long max) {
        if (digits == null || !digits.hasRemaining() || digits.remaining() > DIGITS_MAX) {
            return null;
        }
        long number = 0;
        for (int i = digits.position(); i < digits.limit(); i++) {
            int digit = digits.get(i) - '0';
            if (digit < 0 || digit > 9) {
                return null;
            }
            number = 10 * number + digit;
        }
        return number <= max ? number : null;
    }
}
