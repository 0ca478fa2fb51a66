/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.catalog.CatalogTopic;
import io.sluice.sql.catalog.Entries;
import io.sluice.sql.catalog.QueryStatus;
import io.sluice.sql.definition.PersistentQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/** Exchanges the status of queries with the other processes, through the catalog's topic. One thread publishes, and any may ask. */
final class Statuses {
    /** A reason may contain a figure that changes all the time. */
    private static final Duration REWORDING_INTERVAL = Duration.ofMinutes(1);

    private final String self;
    private final CatalogTopic catalog;
    private final Client engine;
    private Deadline nextRewording = Deadline.after(Duration.ZERO);

    Statuses(String self, CatalogTopic catalog, Client engine) {
        this.self = self;
        this.catalog = catalog;
        this.engine = engine;
    }

    /** Of the processes that run a query, the one that publishes its status. */
    static Optional<String> publisher(List<String> placed) {
        return placed.stream().filter(Placement::isCurrent).findFirst();
    }

    /** Withdraws what this process has published about any other query. */
    void publish(List<Run> runs) {
        Map<String, QueryStatus> stored = new HashMap<>(catalog.known().statuses());
        boolean mayReword = nextRewording.hasPassed();
        for (Run run : runs) {
            Status status = run.status();
            QueryStatus now = new QueryStatus(self, version(run.query()), status.state(), status.reason());
            QueryStatus old = stored.remove(run.query().job());
            if (old == null || !withoutWords(old).equals(withoutWords(now))) {
                catalog.note(Entries.STATUS + run.query().job(), now);
            } else if (mayReword && !old.equals(now)) {
                nextRewording = Deadline.after(REWORDING_INTERVAL);
                catalog.note(Entries.STATUS + run.query().job(), now);
            }
        }
        stored.forEach((job, old) -> {
            if (old.member().equals(self)) {
                catalog.note(Entries.STATUS + job, null);
            }
        });
    }

    /** @param placed the other processes that run it */
    Status of(PersistentQuery query, List<String> placed) {
        Optional<String> publisher = publisher(placed);
        if (publisher.isEmpty()) {
            return ofGroup(query);
        }
        return Optional.ofNullable(catalog.known().statuses().get(query.job()))
                .filter(told -> told.member().equals(publisher.get()) && told.statement() == version(query))
                .map(told -> new Status(told.state(), told.reason()))
                .orElse(Status.STARTING);
    }

    /** Processes of an earlier release publish nothing, but a query that fails there leaves its group. */
    private Status ofGroup(PersistentQuery query) {
        try {
            return Members.of(Names.application(query.job()), engine).stream()
                            .anyMatch(member ->
                                    !member.assignment().topicPartitions().isEmpty())
                    ? Status.RUNNING
                    : Status.STARTING;
        } catch (KafkaException unknown) {
            return Status.STARTING;
        }
    }

    private static int version(PersistentQuery query) {
        return query.origin().text().hashCode();
    }

    private static QueryStatus withoutWords(QueryStatus status) {
        return new QueryStatus(
                status.member(),
                status.statement(),
                status.state(),
                status.reason().map(words -> ""));
    }
}
