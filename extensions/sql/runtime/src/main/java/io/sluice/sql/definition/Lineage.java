/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Timing;
import io.sluice.sql.source.Source;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which queries write the topics that others read. No query reads its own result, so there are no circles. */
public record Lineage(Catalog catalog) {
    public List<PersistentQuery> writers(String topic) {
        return catalog.queries(query -> query.sink().topic().equals(topic));
    }

    /** All queries whose rows reach the topic, each after those that it reads from. */
    public List<PersistentQuery> ancestors(String topic) {
        Map<Long, PersistentQuery> found = new LinkedHashMap<>();
        addAncestors(topic, found);
        return List.copyOf(found.values());
    }

    /** These topics, and all whose rows reach them. */
    public Set<String> withUpstream(Collection<String> topics) {
        Stream<String> upstream = topics.stream()
                .flatMap(topic -> ancestors(topic).stream())
                .flatMap(query -> query.plan().sources().stream())
                .map(Source::topic);
        return Stream.concat(topics.stream(), upstream).collect(Collectors.toSet());
    }

    private void addAncestors(String topic, Map<Long, PersistentQuery> found) {
        for (PersistentQuery writer : writers(topic)) {
            if (!found.containsKey(writer.number())) {
                writer.plan().sources().forEach(source -> addAncestors(source.topic(), found));
                found.put(writer.number(), writer);
            }
        }
    }

    /** Whether its writers keep the time order of their sources. A table that is only looked up does not matter for that. */
    public boolean isOrdered(Source read) {
        List<PersistentQuery> writers = writers(read.topic());
        return writers.size() <= 1
                && writers.stream()
                        .allMatch(writer -> Timing.keepsOrder(writer.plan())
                                && hasTimeOf(writer, read)
                                && hasTimeOf(writer, writer.sink())
                                && writer.plan().sources().stream()
                                        .filter(source -> source.isTable()
                                                == writer.plan()
                                                        .sources()
                                                        .get(0)
                                                        .isTable())
                                        .allMatch(this::isOrdered));
    }

    private static boolean hasTimeOf(PersistentQuery writer, Source result) {
        return result.eventTime().isEmpty()
                || (result.eventTime().equals(writer.plan().sources().get(0).eventTime())
                        && !writer.plan().has(Timing::hasWindows));
    }

    /** Whether another query reads the result of this job. */
    public boolean isRead(String job) {
        return catalog.queries(query -> query.job().equals(job)).stream()
                .anyMatch(writer -> catalog.queries().values().stream()
                        .flatMap(reader -> reader.plan().sources().stream())
                        .anyMatch(source -> source.topic().equals(writer.sink().topic())));
    }

    /** The numbers of the queries that must write every change, because a stream is joined with their result. */
    public Set<Long> uncached() {
        return catalog.queries().values().stream()
                .flatMap(query -> hidingVersions(query.plan()).stream())
                .map(PersistentQuery::number)
                .collect(Collectors.toSet());
    }

    /** The queries whose cache would hide versions of a table from the stream of this plan. */
    public List<PersistentQuery> hidingVersions(Plan plan) {
        return plan.sources().stream()
                .filter(source -> source.isTable() && plan.has(Timing::joinsStream))
                .flatMap(table -> ancestors(table.topic()).stream())
                .filter(query -> Timing.mergesChanges(query.plan()))
                .toList();
    }
}
