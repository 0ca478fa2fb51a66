/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.engine.child.OffsetRanges;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.input.Checkpoint;
import io.sluice.sql.source.Source;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;

/**
 * What a query has committed, which is the same on every node. Both parts are from one commit, so the counts are
 * complete when the lag is 0. A part is empty if it can't be found out.
 *
 * @param lag the records of its sources and repartition topics that it has not committed yet
 * @param counts a partitioned query commits none
 */
public record Progress(OptionalLong lag, Optional<Counts> counts) {
    /** @param internal the topics of all queries */
    public static Progress of(PersistentQuery query, Set<String> internal, Clients clients) {
        try {
            return clients.as(query.origin().login(), query.job(), client -> {
                try {
                    Map<TopicPartition, OffsetAndMetadata> committed = committed(query, client);
                    return new Progress(lag(inputs(query, internal), committed, client), counts(query, committed));
                } catch (AuthenticationException ownerDeleted) {
                    return new Progress(OptionalLong.empty(), counts(query, committed(query, clients.engine())));
                }
            });
        } catch (KafkaException unknown) {
            return new Progress(OptionalLong.empty(), Optional.empty());
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> committed(PersistentQuery query, Client client) {
        return Client.await(client.admin()
                .listConsumerGroupOffsets(Names.application(query.job()))
                .partitionsToOffsetAndMetadata());
    }

    private static Optional<Counts> counts(PersistentQuery query, Map<TopicPartition, OffsetAndMetadata> committed) {
        return Checkpoint.of(query, committed).map(Checkpoint::counts);
    }

    private static OptionalLong lag(
            Stream<String> inputs, Map<TopicPartition, OffsetAndMetadata> committed, Client client) {
        try {
            List<TopicPartition> partitions = inputs.flatMap(
                            topic -> Client.partitions(client.existing(topic)).stream())
                    .toList();
            List<TopicPartition> unread = partitions.stream()
                    .filter(one -> !committed.containsKey(one))
                    .toList();
            Map<TopicPartition, Long> done =
                    new HashMap<>(client.offsets(unread, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED));
            committed.forEach((partition, offset) -> done.put(partition, offset.offset()));
            return OptionalLong.of(
                    client.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED).entrySet().stream()
                            .mapToLong(end -> OffsetRanges.between(done.get(end.getKey()), end.getValue()))
                            .sum());
        } catch (KafkaException | SqlException unknown) {
            return OptionalLong.empty();
        }
    }

    private static Stream<String> inputs(PersistentQuery query, Set<String> internal) {
        return Stream.concat(
                        query.plan().sources().stream().map(Source::topic),
                        internal.stream()
                                .filter(topic -> topic.startsWith(Names.application(query.job()))
                                        && !topic.endsWith("-changelog")))
                .distinct();
    }
}
