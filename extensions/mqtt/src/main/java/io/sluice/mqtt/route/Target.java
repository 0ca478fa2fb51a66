/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

/**
 * Where the messages of one MQTT topic are stored.
 *
 * @param topic the Sluice topic
 * @param key of their records
 */
public record Target(String topic, String key) {}
