/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import static io.netty.handler.codec.mqtt.MqttProperties.AUTHENTICATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.AUTHENTICATION_METHOD;
import static io.netty.handler.codec.mqtt.MqttProperties.CONTENT_TYPE;
import static io.netty.handler.codec.mqtt.MqttProperties.CORRELATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.MAXIMUM_PACKET_SIZE;
import static io.netty.handler.codec.mqtt.MqttProperties.PAYLOAD_FORMAT_INDICATOR;
import static io.netty.handler.codec.mqtt.MqttProperties.PUBLICATION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.REASON_STRING;
import static io.netty.handler.codec.mqtt.MqttProperties.RECEIVE_MAXIMUM;
import static io.netty.handler.codec.mqtt.MqttProperties.REQUEST_PROBLEM_INFORMATION;
import static io.netty.handler.codec.mqtt.MqttProperties.REQUEST_RESPONSE_INFORMATION;
import static io.netty.handler.codec.mqtt.MqttProperties.RESPONSE_TOPIC;
import static io.netty.handler.codec.mqtt.MqttProperties.SERVER_REFERENCE;
import static io.netty.handler.codec.mqtt.MqttProperties.SESSION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.SUBSCRIPTION_IDENTIFIER;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS_MAXIMUM;
import static io.netty.handler.codec.mqtt.MqttProperties.USER_PROPERTY;
import static io.netty.handler.codec.mqtt.MqttProperties.WILL_DELAY_INTERVAL;
import static io.sluice.mqtt.server.PacketFields.malformed;
import static io.sluice.mqtt.server.PacketFields.protocolError;

import io.sluice.mqtt.connection.PacketException;

/** The places in a packet of MQTT 5 that have properties, and which ones each may have (section 2.2.2.2 of the standard). */
enum PropertyCheck {
    CONNECT(
            SESSION_EXPIRY_INTERVAL,
            AUTHENTICATION_METHOD,
            AUTHENTICATION_DATA,
            REQUEST_PROBLEM_INFORMATION,
            REQUEST_RESPONSE_INFORMATION,
            RECEIVE_MAXIMUM,
            TOPIC_ALIAS_MAXIMUM,
            MAXIMUM_PACKET_SIZE),
    WILL(
            PAYLOAD_FORMAT_INDICATOR,
            PUBLICATION_EXPIRY_INTERVAL,
            CONTENT_TYPE,
            RESPONSE_TOPIC,
            CORRELATION_DATA,
            WILL_DELAY_INTERVAL),
    PUBLISH(
            PAYLOAD_FORMAT_INDICATOR,
            PUBLICATION_EXPIRY_INTERVAL,
            CONTENT_TYPE,
            RESPONSE_TOPIC,
            CORRELATION_DATA,
            SUBSCRIPTION_IDENTIFIER,
            TOPIC_ALIAS),
    ACKNOWLEDGEMENT(REASON_STRING),
    SUBSCRIBE(SUBSCRIPTION_IDENTIFIER),
    UNSUBSCRIBE,
    DISCONNECT(SESSION_EXPIRY_INTERVAL, SERVER_REFERENCE, REASON_STRING),
    AUTH(AUTHENTICATION_METHOD, AUTHENTICATION_DATA, REASON_STRING);

    private static final int TOPIC_ALIAS_INVALID = 0x94;

    private final long allowed;

    PropertyCheck(int... ids) {
        long bits = 1L << USER_PROPERTY;
        for (int id : ids) {
            bits |= 1L << id;
        }
        allowed = bits;
    }

    static boolean has(long properties, int id) {
        return id < Long.SIZE && (properties & (1L << id)) != 0;
    }

    /** Passes the properties, and returns a bit for each that is present. */
    long check(PacketFields packet) {
        PacketFields properties = packet.section(packet.variableInteger(true));
        long seen = 0;
        while (properties.hasMore()) {
            int id = properties.variableInteger(true);
            if (!has(allowed, id)) {
                throw malformed("the property " + id + " is not allowed in " + this);
            }
            if (id != USER_PROPERTY && has(seen, id)) {
                throw protocolError("the property " + id + " is repeated");
            }
            seen |= 1L << id;
            if (!passValue(id, properties)) {
                throw new PacketException(
                        id == TOPIC_ALIAS ? TOPIC_ALIAS_INVALID : PacketException.PROTOCOL_ERROR,
                        "the property " + id + " has a value that a client may not send in " + this);
            }
        }
        if (has(seen, AUTHENTICATION_DATA) && !has(seen, AUTHENTICATION_METHOD)) {
            throw protocolError("there is authentication data without a method");
        }
        return seen;
    }

    /** Returns whether the value is allowed. */
    private boolean passValue(int id, PacketFields value) {
        switch (id) {
            case PAYLOAD_FORMAT_INDICATOR, REQUEST_PROBLEM_INFORMATION, REQUEST_RESPONSE_INFORMATION -> {
                return value.oneByte() <= 1;
            }
            case RECEIVE_MAXIMUM, TOPIC_ALIAS -> {
                return value.twoBytes() != 0;
            }
            case MAXIMUM_PACKET_SIZE -> {
                return value.fourBytes() != 0;
            }
            case SUBSCRIPTION_IDENTIFIER -> {
                return value.variableInteger(true) != 0 && this == SUBSCRIBE;
            }
            case TOPIC_ALIAS_MAXIMUM -> value.twoBytes();
            case SESSION_EXPIRY_INTERVAL, PUBLICATION_EXPIRY_INTERVAL, WILL_DELAY_INTERVAL -> value.fourBytes();
            case CORRELATION_DATA, AUTHENTICATION_DATA -> value.binary();
            case RESPONSE_TOPIC -> value.topicName();
            case USER_PROPERTY -> {
                value.string();
                value.string();
            }
            default -> value.string();
        }
        return true;
    }
}
