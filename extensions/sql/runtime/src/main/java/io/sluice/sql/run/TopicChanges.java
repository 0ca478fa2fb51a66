/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.catalog.QueryTopics;
import io.sluice.sql.catalog.QueryTopics.Topic;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.source.Source;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what it means for a query that its topics differ from those it has worked with. It is pure.
 *
 * @param found its topics that exist now
 */
record TopicChanges(PersistentQuery query, QueryTopics known, Map<String, Topic> found) {
    static final String CREATE_AGAIN = "Terminate the query and create it again";
    static final String READS_FROM_START = "RESUME reads it from its start, and keeps the results so far";

    /** The sources and the sink. */
    static List<String> external(PersistentQuery query) {
        return Stream.concat(sources(query), Stream.of(query.sink().topic()))
                .distinct()
                .toList();
    }

    private static Stream<String> sources(PersistentQuery query) {
        return query.plan().sources().stream().map(Source::topic).distinct();
    }

    /** Why the query must stop, and what to do. What {@code RESUME} can't mend comes first. */
    Optional<String> reason() {
        return lostState().or(this::outgrown).or(this::lostExternal);
    }

    /** What to remember if it goes on. */
    QueryTopics accepted() {
        return new QueryTopics(found);
    }

    /** What to remember if it stops, so that one {@code RESUME} accepts a new source or sink. */
    QueryTopics reported() {
        QueryTopics topics = known;
        for (String name : external(query)) {
            topics = isLost(name) ? topics.withLost(name) : topics;
        }
        return topics;
    }

    int sourcePartitions() {
        return sources(query).mapToInt(name -> found.get(name).partitions()).sum();
    }

    private Optional<String> lostState() {
        return known.byName().keySet().stream()
                .filter(name -> !external(query).contains(name) && (isLost(name) || growth(name) != 0))
                .sorted()
                .findFirst()
                .map(name -> "Its internal topic %s %s, so it can't go on where it was. %s"
                        .formatted(name, isLost(name) ? "was deleted" : "was given more partitions", CREATE_AGAIN));
    }

    private Optional<String> outgrown() {
        return sources(query)
                .filter(name -> growth(name) != 0)
                .findFirst()
                .flatMap(name -> Execution.of(query.plan())
                        .obstacleToGrowth()
                        .map(obstacle -> "%s. The topic %s had %d, and has %d"
                                .formatted(
                                        obstacle,
                                        name,
                                        known.byName().get(name).partitions(),
                                        found.get(name).partitions())));
    }

    private Optional<String> lostExternal() {
        return Optional.of(external(query).stream()
                        .filter(this::isLost)
                        .map(this::advice)
                        .collect(Collectors.joining(". ")))
                .filter(advice -> !advice.isEmpty());
    }

    private String advice(String name) {
        boolean exists = found.containsKey(name);
        String loss = "The topic " + name
                + (exists ? " was deleted and created again. " : " does not exist. Create it, and ");
        if (name.equals(query.sink().topic())) {
            return loss + "RESUME writes new rows to it. To get the earlier rows too, create the query again";
        }
        return loss + (exists ? Execution.of(query.plan()).resumptionOfNewSource() : READS_FROM_START);
    }

    private boolean isLost(String name) {
        Topic old = known.byName().get(name);
        return !found.containsKey(name)
                || (old != null
                        && old.id().isPresent()
                        && !old.id().equals(found.get(name).id()));
    }

    private int growth(String name) {
        Topic old = known.byName().get(name);
        return old == null || !found.containsKey(name) ? 0 : found.get(name).partitions() - old.partitions();
    }
}
