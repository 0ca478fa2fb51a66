/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectPayload;
import io.netty.handler.codec.mqtt.MqttConnectVariableHeader;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.session.Will;
import java.util.UUID;

/**
 * What a client has asked for in CONNECT, within the node's limits.
 *
 * @param assignedId whether the node has chosen the client id
 * @param keepAliveSeconds 0 for none
 * @param receiveMax the client's
 * @param packetMax the client's
 * @param aliasesMax of packets to the client
 * @param explains whether acknowledgements may have a reason string
 */
record Terms(
        int version,
        String clientId,
        boolean assignedId,
        int keepAliveSeconds,
        boolean keepAliveLowered,
        long expirySeconds,
        boolean expiryLowered,
        int receiveMax,
        long packetMax,
        int aliasesMax,
        boolean explains) {
    static final int CLIENT_ID_BYTES_MAX = 1_024;

    /** The largest packet that the standard can frame. */
    private static final long PACKET_MAX = 268_435_460;

    /** For the answer to a CONNECT that could not be read. */
    static Terms unknown(boolean version5) {
        return new Terms(version5 ? 5 : 4, null, false, 0, false, 0, false, 1, PACKET_MAX, 0, true);
    }

    static Terms of(MqttConnectMessage connect, MqttLimits limits) {
        MqttConnectVariableHeader header = connect.variableHeader();
        MqttProperties properties = header.properties();
        boolean version5 = header.version() == 5;
        String clientId = connect.payload().clientIdentifier();
        int keepAlive = header.keepAliveTimeSeconds();
        int keepAliveMax = limits.keepAliveMaxSeconds();
        boolean keepAliveLowered = version5 && keepAliveMax > 0 && (keepAlive == 0 || keepAlive > keepAliveMax);
        long expiryMax = limits.sessionExpiryMaxSeconds();
        long expiry = version5
                ? Properties.unsigned(properties, MqttProperties.SESSION_EXPIRY_INTERVAL, 0)
                : header.isCleanSession() ? 0 : expiryMax;
        return new Terms(
                header.version(),
                clientId.isEmpty() ? "auto-" + UUID.randomUUID() : clientId,
                clientId.isEmpty(),
                keepAliveLowered ? keepAliveMax : keepAlive,
                keepAliveLowered,
                Math.min(expiry, expiryMax),
                expiry > expiryMax,
                (int) Properties.unsigned(properties, MqttProperties.RECEIVE_MAXIMUM, 65_535),
                Math.min(PACKET_MAX, Properties.unsigned(properties, MqttProperties.MAXIMUM_PACKET_SIZE, PACKET_MAX)),
                (int) Math.min(
                        limits.topicAliasesMax(),
                        Properties.unsigned(properties, MqttProperties.TOPIC_ALIAS_MAXIMUM, 0)),
                Properties.unsigned(properties, MqttProperties.REQUEST_PROBLEM_INFORMATION, 1) == 1);
    }

    boolean version5() {
        return version == 5;
    }

    /** Null if the client has none. */
    Will willOf(MqttConnectMessage connect) {
        MqttConnectVariableHeader header = connect.variableHeader();
        MqttConnectPayload payload = connect.payload();
        if (!header.isWillFlag()) {
            return null;
        }
        return new Will(
                new Message(
                        payload.willTopic(),
                        payload.willMessageInBytes(),
                        header.willQos(),
                        header.isWillRetain(),
                        clientId,
                        Properties.ofMessage(payload.willProperties())),
                Properties.unsigned(payload.willProperties(), MqttProperties.WILL_DELAY_INTERVAL, 0));
    }

    MqttProperties forConnAck(MqttLimits limits) {
        MqttProperties properties = new MqttProperties();
        Properties.add(properties, MqttProperties.RECEIVE_MAXIMUM, limits.receiveMax());
        Properties.add(properties, MqttProperties.MAXIMUM_PACKET_SIZE, limits.packetMaxBytes());
        Properties.add(properties, MqttProperties.TOPIC_ALIAS_MAXIMUM, limits.topicAliasesMax());
        Properties.add(properties, MqttProperties.ASSIGNED_CLIENT_IDENTIFIER, assignedId ? clientId : null);
        if (keepAliveLowered) {
            Properties.add(properties, MqttProperties.SERVER_KEEP_ALIVE, keepAliveSeconds);
        }
        if (expiryLowered) {
            Properties.add(properties, MqttProperties.SESSION_EXPIRY_INTERVAL, expirySeconds);
        }
        return properties;
    }
}
