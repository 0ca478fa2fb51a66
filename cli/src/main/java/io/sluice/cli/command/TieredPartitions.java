/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cli.connection.NodeClient;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Where the records of a tiered topic are. Kafka's protocol has no request for these sizes, so they come over HTTP.
 *
 * @param byNumber without the partitions whose leader did not answer
 */
record TieredPartitions(Map<Integer, Figures> byNumber) {
    static final TieredPartitions NONE = new TieredPartitions(Map.of());
    static final List<String> COLUMNS = List.of("LOCAL START", "LOCAL", "TIERED", "PENDING");

    record Figures(long localStartOffset, long tieredEndOffset, long localBytes, long tieredBytes, long pendingBytes) {}

    /** If they can't be had, it warns and returns none: the rest of a description needs neither HTTP nor its rights. */
    static TieredPartitions of(Connection connection, HttpAddress http, Output output, String topic) throws Exception {
        JsonNode described;
        try {
            described = new NodeClient(http.find(connection, "tiered storage", "sluice.tier.upload.ms"), Duration.ZERO)
                    .get("/v1/topics/" + NodeClient.segment(topic) + "?offsets=all");
        } catch (CommandFailure failure) {
            output.warn("the sizes of " + topic + " are not shown: " + failure.getMessage());
            return NONE;
        }
        Map<Integer, Figures> byNumber = new HashMap<>();
        for (JsonNode partition : described.path("partitions")) {
            if (partition.has("tier")) {
                byNumber.put(
                        partition.path("partition").asInt(),
                        new Figures(
                                partition.at("/offsets/localStart").asLong(),
                                partition.at("/offsets/tieredEnd").asLong(),
                                partition.at("/bytes").asLong(),
                                partition.at("/tier/bytes").asLong(),
                                partition.at("/tier/pendingBytes").asLong()));
            }
        }
        return new TieredPartitions(byNumber);
    }

    boolean isEmpty() {
        return byNumber.isEmpty();
    }

    /** @param partitions how many the topic has */
    String summary(int partitions) {
        long tiered = sum(Figures::tieredBytes);
        long pending = sum(Figures::pendingBytes);
        return "size: " + (byNumber.size() < partitions ? "at least " : "") + Table.bytes(tiered + pending) + " ("
                + Table.bytes(tiered) + " tiered, " + Table.bytes(pending) + " pending upload), of which "
                + Table.bytes(sum(Figures::localBytes)) + " on local disk";
    }

    private long sum(ToLongFunction<Figures> figure) {
        return byNumber.values().stream().mapToLong(figure).sum();
    }

    /** One for each of {@link #COLUMNS}. */
    List<Object> cells(int partition) {
        Figures figures = byNumber.get(partition);
        return figures == null
                ? Collections.nCopies(COLUMNS.size(), null)
                : List.of(
                        figures.localStartOffset(),
                        Table.bytes(figures.localBytes()),
                        Table.bytes(figures.tieredBytes()),
                        Table.bytes(figures.pendingBytes()));
    }
}
