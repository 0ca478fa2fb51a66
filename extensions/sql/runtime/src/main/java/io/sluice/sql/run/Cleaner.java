/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Names;
import io.sluice.sql.catalog.CatalogTopic;
import io.sluice.sql.catalog.Entries;
import io.sluice.sql.catalog.Entries.Snapshot;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.state.StateFolder;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.errors.ApiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the topics, groups, notes and local state of jobs that have ended, also of those that a crash has left. One thread uses it. */
public final class Cleaner {
    private static final Logger LOG = LoggerFactory.getLogger(Cleaner.class);

    private final Resources resources;
    private final CatalogTopic catalog;
    private final PersistentQueries queries;
    private final LiveRuns live;

    public Cleaner(Resources resources, CatalogTopic catalog, PersistentQueries queries, LiveRuns live) {
        this.resources = resources;
        this.catalog = catalog;
        this.queries = queries;
        this.live = live;
    }

    public void clean() {
        Client engine = resources.clients().engine();
        Set<String> topics = engine.topics();
        List<String> groups = Client.await(engine.admin().listGroups().valid()).stream()
                .map(GroupListing::groupId)
                .toList();
        List<String> folders = List.of(
                Objects.requireNonNullElse(resources.state().queries().toFile().list(), new String[0]));
        Snapshot noted = catalog.latest();
        Set<String> jobs = new HashSet<>(noted.topics().keySet());
        jobs.addAll(noted.statuses().keySet());
        Stream.of(topics, groups, folders)
                .flatMap(Collection::stream)
                .forEach(name -> Names.job(name).ifPresent(jobs::add));
        Set<String> ended = ended(jobs);
        // A process that still runs the query would create its topics again.
        ended.removeIf(job ->
                queries.runs(job) || !Members.of(Names.application(job), engine).isEmpty());
        ended.stream().filter(noted.topics()::containsKey).forEach(job -> catalog.note(Entries.TOPICS + job, null));
        ended.stream().filter(noted.statuses()::containsKey).forEach(job -> catalog.note(Entries.STATUS + job, null));
        Predicate<String> isLeft =
                name -> Names.job(name).filter(ended::contains).isPresent();
        folders.stream()
                .filter(isLeft)
                .forEach(name -> StateFolder.delete(resources.state().queries().resolve(name)));
        try {
            Client.await(engine.admin()
                    .deleteTopics(topics.stream().filter(isLeft).toList())
                    .all());
            Client.await(engine.admin()
                    .deleteConsumerGroups(groups.stream().filter(isLeft).toList())
                    .all());
        } catch (ApiException e) {
            LOG.info("Not all that {} have left is deleted yet: {}", ended, e.toString());
        }
    }

    private Set<String> ended(Set<String> jobs) {
        Set<String> ended = new HashSet<>(jobs.stream().filter(live::hasEnded).toList());
        if (!terminated(jobs, catalog.latest()).isEmpty()) {
            // A statement may have reserved its number, and not be stored yet. This change fences it.
            ended.addAll(catalog.change(snapshot -> {
                catalog.reserve(snapshot.catalog().nextNumber() - 1);
                return terminated(jobs, snapshot);
            }));
        }
        return ended;
    }

    /** The number of an unreadable query is not known, so nothing counts as terminated while there is one. */
    static List<String> terminated(Set<String> jobs, Snapshot snapshot) {
        Catalog known = snapshot.catalog();
        return jobs.stream()
                .filter(job -> snapshot.unreadableQueries().isEmpty() && job.matches("\\d{1,18}"))
                .filter(job -> Long.parseLong(job) < known.nextNumber())
                .filter(job -> known.queries().values().stream()
                        .noneMatch(query -> query.job().equals(job)))
                .toList();
    }
}
