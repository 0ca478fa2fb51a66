/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.Settings;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Fixes where a new query begins before its statement is answered, so that it misses no later record. */
public final class StartOffsets {
    private StartOffsets() {}

    /**
     * An aggregate and a table need all records. Any other query begins at the end of its streams, or it would write again
     * what an earlier one has written to its topic. The settings may say otherwise.
     */
    private static boolean isEarliest(Source source, Plan plan) {
        return plan.settings()
                .get(Settings.Setting.OFFSET_RESET)
                .map("earliest"::equals)
                .orElse(source.isTable() || plan.aggregate().isPresent());
    }

    /** @param earliest for each topic, whether it is read from its start */
    static void commit(Map<String, Boolean> earliest, String login, String job, Clients clients) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        clients.as(login, job, client -> {
            earliest.forEach((topic, fromStart) -> client.offsets(
                            Client.partitions(client.existing(topic)),
                            fromStart ? OffsetSpec.earliest() : OffsetSpec.latest(),
                            IsolationLevel.READ_COMMITTED)
                    .forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset))));
            return Client.await(client.admin()
                    .alterConsumerGroupOffsets(Names.application(job), offsets)
                    .all());
        });
    }

    public static void commit(PersistentQuery query, Clients clients) {
        commit(of(query.plan()), query.origin().login(), query.job(), clients);
    }

    static Map<String, Boolean> of(Plan plan) {
        return plan.sources().stream()
                .collect(Collectors.toMap(Source::topic, source -> isEarliest(source, plan), Boolean::logicalOr));
    }
}
