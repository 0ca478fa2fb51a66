/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.catalog.CatalogTopic;
import io.sluice.sql.catalog.Entries.Snapshot;
import io.sluice.sql.catalog.QueryTopics;
import io.sluice.sql.definition.Lineage;
import io.sluice.sql.definition.PersistentQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Starts and stops the queries of this process until they match the catalog. One thread drives it, and any may look at it. */
public final class PersistentQueries {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(1);

    private final Resources resources;
    private final CatalogTopic catalog;
    private final Members members;
    private final Statuses statuses;
    private final Map<Long, Run> runs = new ConcurrentHashMap<>();
    private volatile Set<String> alive = Set.of();
    private volatile boolean closed;

    public PersistentQueries(Resources resources, CatalogTopic catalog) {
        this.resources = resources;
        this.catalog = catalog;
        this.members = new Members(resources.clients());
        this.statuses = new Statuses(members.self(), catalog);
    }

    public void reconcile() {
        Snapshot snapshot = catalog.latest();
        List<PersistentQuery> active = snapshot.catalog().queries(query -> !query.paused());
        if (!active.isEmpty() || !alive.isEmpty()) {
            alive = members.current();
        }
        List<PersistentQuery> wanted = active.stream().filter(this::isHere).toList();
        runs.values().stream().filter(run -> !wanted.contains(run.query())).forEach(this::end);
        Set<Long> uncached = new Lineage(snapshot.catalog()).uncached();
        for (PersistentQuery query : wanted) {
            Run run = runs.computeIfAbsent(
                    query.number(),
                    number -> new Run(query, resources, new TopicWatch(query, resources.clients(), catalog)));
            // A statement may have ended the query since the snapshot, and found no run to wait for.
            boolean isCurrent = query.equals(catalog.known().catalog().queries().get(query.id()));
            if (isCurrent && !closed && !run.isEnding()) {
                run.check(
                                snapshot.topics().getOrDefault(query.job(), QueryTopics.NONE),
                                !uncached.contains(query.number()))
                        .ifPresent(stop -> pause(run, stop));
            }
        }
        statuses.publish(published());
    }

    private List<String> placed(PersistentQuery query) {
        return Placement.of(query.number(), query.plan(), alive);
    }

    private boolean isHere(PersistentQuery query) {
        return alive.isEmpty() || placed(query).contains(members.self());
    }

    /** The runs about which other processes learn from this one, because it is the first of their processes. */
    private List<Run> published() {
        return runs.values().stream()
                .filter(run -> {
                    List<String> placed = placed(run.query());
                    return !run.isEnding() && placed.size() < alive.size() && placed.indexOf(members.self()) == 0;
                })
                .toList();
    }

    /** The reason goes into the catalog, so that all processes stop and every node can tell it. */
    private void pause(Run run, Run.Stop stop) {
        PersistentQuery query = run.query();
        catalog.change(snapshot -> {
            if (query.equals(snapshot.catalog().queries().get(query.id()))) {
                catalog.storeStopped(query.stopped(stop.reason()), stop.topics());
            }
            return null;
        });
        end(run);
    }

    /** The next run of the query waits until this one is gone, because it needs the same folder. */
    private void end(Run run) {
        run.end(CLOSE_TIMEOUT, () -> runs.remove(run.query().number()));
    }

    /** Wherever the query runs. */
    public Status status(PersistentQuery query) {
        if (query.paused()) {
            return new Status(query.reason().isPresent() ? "stopped" : "paused", query.reason());
        }
        return isHere(query)
                ? run(query).map(Run::status).orElse(Status.STARTING)
                : statuses.of(query, placed(query).get(0));
    }

    /** The figures of a query with several processes cover only this one. */
    public Figures figures(PersistentQuery query) {
        return query.paused() || !hasOneProcess(query) || isHere(query)
                ? run(query).map(Run::figures).orElse(Figures.NONE)
                : Figures.published(query, resources.clients().engine());
    }

    public void publishFigures() {
        published().stream().filter(run -> hasOneProcess(run.query())).forEach(Run::publishFigures);
    }

    private static boolean hasOneProcess(PersistentQuery query) {
        return Execution.of(query.plan()).processes() == 1;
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
        Deadline deadline = Deadline.after(timeout.minus(LEAVE_TIMEOUT));
        runs.values().forEach(run -> run.close(Duration.ZERO));
        runs.values().forEach(run -> run.close(deadline.left()));
        members.leave(LEAVE_TIMEOUT);
    }
}
