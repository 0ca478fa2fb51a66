/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import io.sluice.sql.broker.Client;
import io.sluice.sql.definition.Lineage;
import io.sluice.sql.merge.End;
import io.sluice.sql.plan.Timing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;

/** Asks for the partitions of the sources and for their ends, on another thread, and one request at a time. */
final class EndRequests {
    private final Job job;
    private final Map<String, Barrier> barriers = new HashMap<>();
    private CompletableFuture<Response> pending;
    private long sentAt;

    record Response(List<TopicDescription> topics, Map<TopicPartition, End> ends) {}

    EndRequests(Job job) {
        this.job = job;
        if (job.plan().has(Timing::usesWatermark)) {
            job.plan().sources().forEach(source -> barriers.put(source.topic(), new Barrier(source, job.clients())));
        }
    }

    void send(long now, long streamTime) {
        sentAt = now;
        pending = CompletableFuture.supplyAsync(() -> ask(now, streamTime), job.threads());
    }

    /** The writers come first, so that the ends include all that they have written. */
    private Response ask(long now, long streamTime) {
        Map<String, End.Writers> writers = new HashMap<>();
        barriers.forEach((topic, barrier) ->
                writers.put(topic, barrier.advance(new Lineage(job.catalog().get()), now, streamTime)));
        List<TopicDescription> topics = job.describeSources();
        List<TopicPartition> partitions = topics.stream()
                .flatMap(topic -> Client.partitions(topic).stream())
                .toList();
        Map<TopicPartition, End> ends = new HashMap<>();
        // An open transaction may have older rows, so the end includes it.
        job.ask(client -> client.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED))
                .forEach((partition, offset) -> ends.put(
                        partition, new End(offset, now, writers.getOrDefault(partition.topic(), End.Writers.NONE))));
        return new Response(topics, ends);
    }

    /** Empty while there is none, and after a retriable failure. */
    Optional<Response> response() {
        if (pending == null || !pending.isDone()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Client.await(pending));
        } catch (RetriableException unavailable) {
            return Optional.empty();
        } finally {
            pending = null;
        }
    }

    boolean isPending() {
        return pending != null;
    }

    long sentAt() {
        return sentAt;
    }
}
