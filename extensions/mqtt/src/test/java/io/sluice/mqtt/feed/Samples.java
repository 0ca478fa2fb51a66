/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.route.Routes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Messages and partitions for the tests of the feed. */
final class Samples {
    /** Of the default topic. */
    static final PartitionId A = new PartitionId(new UUID(1, 1), 0);

    /** Of the topic {@code other}. */
    static final PartitionId B = new PartitionId(new UUID(2, 2), 0);

    private Samples() {}

    static Routing routing(String routes) {
        Routes parsed = Routes.parse(routes);
        Map<String, List<PartitionId>> partitions = new HashMap<>(Map.of("mqtt", List.of(A), "other", List.of(B)));
        partitions.keySet().retainAll(parsed.topics());
        return Routing.of(parsed, List.of(), partitions);
    }

    static Message message(String topic, String payload, boolean retain) {
        return new Message(topic, payload.getBytes(UTF_8), 1, retain, null, MessageProperties.NONE);
    }

    static StoredMessage stored(PartitionId partition, long offset, String topic, String payload) {
        return new StoredMessage(partition, offset, offset, message(topic, payload, true));
    }

    static String text(StoredMessage stored) {
        return stored == null ? null : new String(stored.message().payload(), UTF_8);
    }

    static List<TopicFilter> filters(String... texts) {
        return Arrays.stream(texts).map(TopicFilter::new).toList();
    }
}
