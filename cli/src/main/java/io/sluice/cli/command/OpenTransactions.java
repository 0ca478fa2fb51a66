/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.plural;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Says what {@code read_committed} leaves out, because these records would otherwise seem to be lost. */
final class OpenTransactions {
    private static final int NAMED_PARTITIONS_MAX = 10;

    private OpenTransactions() {}

    /**
     * Empty if no offset waits.
     *
     * @param highWatermarks asked for before the stable offsets, so that records written in between do not count
     */
    static Optional<String> note(Map<TopicPartition, Long> highWatermarks, Map<TopicPartition, Long> stable) {
        Map<Integer, Long> waiting = new TreeMap<>();
        highWatermarks.forEach((partition, end) -> waiting.put(partition.partition(), end - stable.get(partition)));
        waiting.values().removeIf(offsets -> offsets <= 0);
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        long total = waiting.values().stream().mapToLong(Long::longValue).sum();
        String partitions = waiting.size() > NAMED_PARTITIONS_MAX
                ? plural(waiting.size(), "partition")
                : waiting.keySet().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ", waiting.size() == 1 ? "partition " : "partitions ", ""));
        return Optional.of(plural(total, "offset") + " of " + partitions + (total == 1 ? " waits" : " wait")
                + " behind an open transaction; --isolation read_uncommitted does not wait for it");
    }
}
