/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.cluster.leadership.ClusterView;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Keeps the {@link RestartCheck} away from a running producer. Once this node knows from which number on a producer's
 * records are new, those need no check until the topic gets another partition or leader. Thread-safe.
 */
final class RestartChecks {
    /** A producer that is dropped only has its next request checked. */
    private static final int CACHED_MAX = 50_000;

    private record Key(UUID topicId, long producerId) {}

    /** @param leaderEpochs their sum, which every failover raises */
    private record Checked(int partitions, long leaderEpochs, long newFrom) {}

    private final ClusterView node;
    private final Leaders leaders;
    private final Executor executor;
    private final Map<Key, Checked> cache = new ConcurrentHashMap<>();

    RestartChecks(ClusterView node, Leaders leaders, Executor executor) {
        this.node = node;
        this.leaders = leaders;
        this.executor = executor;
    }

    /** Empty if the request needs no check. */
    Optional<RestartCheck> of(TopicInfo topic, IdempotentProducer producer, List<ProducerRecord> records) {
        int partitions = topic.partitions().size();
        if (partitions == 1 || !producer.mayRestart()) {
            return Optional.empty();
        }
        Key key = new Key(topic.id(), producer.id());
        long epochs = leaderEpochs(topic);
        Checked checked = cache.get(key);
        long end = producer.sequence() + records.size();
        if (checked != null
                && checked.partitions() == partitions
                && checked.leaderEpochs() == epochs
                && checked.newFrom() <= producer.sequence()) {
            cache.put(key, new Checked(partitions, epochs, end));
            return Optional.empty();
        }
        Map<Integer, Leaders.Leader> led = leaders(topic);
        return Optional.of(new RestartCheck(producer, records, led, executor, newFrom -> {
            if (led.size() == partitions) {
                remember(key, new Checked(partitions, epochs, Math.max(newFrom, end)));
            }
        }));
    }

    private long leaderEpochs(TopicInfo topic) {
        long sum = 0;
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            sum += node.leadership(topic.id(), partition).leaderEpoch();
        }
        return sum;
    }

    private Map<Integer, Leaders.Leader> leaders(TopicInfo topic) {
        Map<Integer, Leaders.Leader> led = new HashMap<>();
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            try {
                led.put(partition, leaders.of(topic, partition));
            } catch (ProduceException noLeader) {
                // A partition that is offline must not stop the writes to the others.
            }
        }
        return led;
    }

    private void remember(Key key, Checked checked) {
        if (cache.size() >= CACHED_MAX) {
            cache.clear();
        }
        cache.put(key, checked);
    }
}
