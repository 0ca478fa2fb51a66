/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.catalog.QueryTopics;
import io.sluice.sql.catalog.QueryTopics.Topic;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.source.Source;
import java.util.HashMap;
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
    private static final String CREATE_AGAIN = "Terminate the query and create it again";

    static final String PARTITIONS_DIFFER = "The partitions of its topics have changed. An earlier release has planned"
            + " this query, and its state depends on them. " + CREATE_AGAIN;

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
        Map<String, Topic> topics = new HashMap<>(known.byName());
        external(query).stream()
                .filter(this::isLost)
                .forEach(name ->
                        topics.computeIfPresent(name, (same, old) -> new Topic(Optional.empty(), old.partitions())));
        return new QueryTopics(topics);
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
        if (!query.plan().isPartitioned() || query.plan().survivesMorePartitions()) {
            return Optional.empty();
        }
        return sources(query)
                .filter(name -> growth(name) != 0)
                .findFirst()
                .map(name -> PARTITIONS_DIFFER
                        + ". The topic %s had %d, and has %d"
                                .formatted(
                                        name,
                                        known.byName().get(name).partitions(),
                                        found.get(name).partitions()));
    }

    private Optional<String> lostExternal() {
        return Optional.of(external(query).stream()
                        .filter(this::isLost)
                        .map(this::advice)
                        .collect(Collectors.joining(". ")))
                .filter(advice -> !advice.isEmpty());
    }

    private String advice(String name) {
        if (query.plan().isPartitioned()
                && found.containsKey(name)
                && sources(query).anyMatch(name::equals)) {
            // The consumer of Streams follows a name to a new topic, and may keep its position.
            return "The topic " + name + " was deleted and created again. RESUME goes on with it, but a query of an"
                    + " earlier release may have skipped its first records. To be sure, create the query again";
        }
        return "The topic " + name
                + (found.containsKey(name) ? " was deleted and created again. " : " does not exist. Create it, and ")
                + (name.equals(query.sink().topic())
                        ? "RESUME writes new rows to it. To get the earlier rows too, create the query again"
                        : "RESUME reads it from its start, and keeps the results so far");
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
