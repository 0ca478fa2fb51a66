/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.offset;

import java.util.Map;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.KafkaOffsetBackingStore;

/**
 * Keeps a source's records out of the topic with the positions of all sources. One producer writes a task's records and
 * its offsets, so no right can tell them apart. This is the producer's serializer for keys, because an interceptor cannot
 * refuse a record. Connect's own check misses sources with an offsets topic of their own, or without exactly-once.
 */
public final class OffsetsTopicGuard extends ByteArraySerializer {
    public static final String TOPIC = "sluice.offsets.topic";

    private Object offsetsTopic;

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        offsetsTopic = settings.get(TOPIC);
    }

    @Override
    public byte[] serialize(String topic, byte[] key) {
        if (topic.equals(offsetsTopic) && !isCalledByOffsetStore()) {
            throw new ConnectException("A record was routed to " + topic
                    + ", which holds the positions of all sources. Give the names of the topics a fixed prefix");
        }
        return key;
    }

    private static boolean isCalledByOffsetStore() {
        String store = KafkaOffsetBackingStore.class.getName();
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(store)));
    }
}
