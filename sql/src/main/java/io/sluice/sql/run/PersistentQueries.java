/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.catalog.CatalogTopic;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.PersistentQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Starts and stops the queries of this process until they match the catalog. One thread drives it, and any may look at it. */
public final class PersistentQueries {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final Resources resources;
    private final CatalogTopic catalog;
    private final Members members;
    private final Map<Long, Run> runs = new ConcurrentHashMap<>();
    private volatile Set<String> alive = Set.of();
    private volatile boolean closed;

    public PersistentQueries(Resources resources, CatalogTopic catalog) {
        this.resources = resources;
        this.catalog = catalog;
        this.members = new Members(resources.clients());
    }

    public void reconcile() {
        List<PersistentQuery> active = catalog.latest().catalog().queries(query -> !query.paused());
        if (!active.isEmpty() || !alive.isEmpty()) {
            alive = members.current();
        }
        List<PersistentQuery> wanted = active.stream().filter(this::isHere).toList();
        stop(runs.values().stream().filter(run -> !wanted.contains(run.query())).toList(), CLOSE_TIMEOUT);
        for (PersistentQuery query : wanted) {
            if (!closed) {
                runs.computeIfAbsent(query.number(), number -> new Run(query, resources))
                        .check()
                        .ifPresent(reason -> pause(query, reason));
            }
        }
    }

    /** Whether this is one of the processes that run it. */
    public boolean isHere(PersistentQuery query) {
        return alive.isEmpty() || Placement.of(query.number(), alive).contains(members.self());
    }

    /** The reason goes into the catalog, so that all processes stop and every node can tell it. */
    private void pause(PersistentQuery query, String reason) {
        catalog.change(snapshot -> {
            Catalog before = snapshot.catalog();
            if (query.equals(before.queries().get(query.id()))) {
                catalog.store(before, before.withQuery(query.id(), query.stopped(reason)));
            }
            return null;
        });
    }

    private void stop(List<Run> stopped, Duration timeout) {
        Deadline deadline = Deadline.after(timeout);
        stopped.forEach(run -> run.close(Duration.ZERO));
        for (Run run : stopped) {
            run.close(deadline.left());
            runs.remove(run.query().number());
        }
    }

    public void writeErrors() {
        runs.values().forEach(Run::writeErrors);
    }

    /** The run of exactly this version of the query. */
    public Optional<Run> run(PersistentQuery query) {
        return Optional.ofNullable(runs.get(query.number()))
                .filter(run -> run.query().equals(query));
    }

    boolean runs(String job) {
        return runs.values().stream().anyMatch(run -> run.query().job().equals(job));
    }

    /**
     * Waits until a query that is no longer in the catalog has left this process.
     *
     * @param everywhere whether to wait for the other processes too
     */
    public boolean awaitStopped(PersistentQuery query, boolean everywhere, Deadline deadline) {
        return deadline.await(() -> run(query).isEmpty()
                && (!everywhere
                        || Members.of(
                                        Names.application(query.job()),
                                        resources.clients().engine())
                                .isEmpty()));
    }

    /** Any thread. */
    public void close(Duration timeout) {
        closed = true;
        stop(List.copyOf(runs.values()), timeout);
    }
}
