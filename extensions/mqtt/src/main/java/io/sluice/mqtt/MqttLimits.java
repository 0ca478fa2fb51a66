/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt;

import io.sluice.settings.BrokerSettings;

/**
 * The limits of MQTT on one node, read once so that tests can pass their own.
 *
 * @param keepAliveMaxSeconds 0 if there is no limit
 */
public record MqttLimits(
        int connectionsMax,
        int sessionsMax,
        long connectTimeoutMs,
        int packetMaxBytes,
        int receiveMax,
        int subscriptionsMax,
        long sessionExpiryMaxSeconds,
        int keepAliveMaxSeconds,
        long retainedBytes,
        int topicAliasesMax) {
    public static MqttLimits of(BrokerSettings settings) {
        return new MqttLimits(
                settings.intValue("sluice.mqtt.connections.max"),
                settings.intValue("sluice.mqtt.sessions.max"),
                settings.longValue("sluice.mqtt.connect.timeout.ms"),
                settings.intValue("sluice.mqtt.packet.max.bytes"),
                settings.intValue("sluice.mqtt.receive.max"),
                settings.intValue("sluice.mqtt.subscriptions.max"),
                settings.longValue("sluice.mqtt.session.expiry.max.seconds"),
                settings.intValue("sluice.mqtt.keep.alive.max.seconds"),
                settings.longValue("sluice.mqtt.retained.bytes"),
                settings.intValue("sluice.mqtt.topic.aliases.max"));
    }
}
