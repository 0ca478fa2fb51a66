/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.message;

/**
 * What a client publishes, whatever its version of the protocol.
 *
 * @param topic a valid MQTT topic name
 * @param payload never null, and never changed
 * @param clientId of the publisher; null if the message did not come through MQTT
 */
public record Message(
        String topic, byte[] payload, int qos, boolean retain, String clientId, MessageProperties properties) {
    private static final int OVERHEAD_BYTES = 200;

    /** About what it takes on the heap. */
    public int weight() {
        return OVERHEAD_BYTES
                + topic.length()
                + payload.length
                + (clientId == null ? 0 : clientId.length())
                + properties.weight();
    }
}
