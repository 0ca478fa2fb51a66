/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.log.batch.Record.Header;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.node.produce.ProducerRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The topic that keeps the messages which a node has refused, so that an acknowledgement never hides a loss. */
public final class RefusedMessages {
    public static final String TOPIC = "__mqtt_refused";

    /** Any client can add to the topic, so its size is bounded. */
    static final Map<String, String> CONFIGS = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "-1",
            "retention.bytes", String.valueOf(256 << 20),
            "segment.bytes", String.valueOf(64 << 20),
            "max.message.bytes", String.valueOf(64 << 20));

    private static final int PAYLOAD_BYTES_MAX = 8 << 20;

    private RefusedMessages() {}

    /** The record has the MQTT topic as its key, and the usual headers. */
    public static ProducerRecord record(Message message, Reason reason) {
        byte[] payload = message.payload();
        String text = reason.text();
        if (payload.length > PAYLOAD_BYTES_MAX) {
            payload = Arrays.copyOf(payload, PAYLOAD_BYTES_MAX);
            text += " Only the first 8 MiB of the payload are kept.";
        }
        List<Header> headers = MessageHeaders.of(message, false);
        MessageHeaders.add(headers, "mqtt.refused.code", "0x" + Integer.toHexString(reason.code()));
        MessageHeaders.add(headers, "mqtt.refused.reason", text);
        return new ProducerRecord(
                ProducerRecord.ANY_PARTITION,
                ProducerRecord.NOW,
                message.topic().getBytes(UTF_8),
                payload,
                headers);
    }
}
