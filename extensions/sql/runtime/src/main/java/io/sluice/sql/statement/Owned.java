/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.catalog.QueryTopics;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Origin;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Statement.ChangeOwner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** The part of a catalog that gets a new owner. A stream or table and the query that defines it go together. It is pure. */
record Owned(Catalog catalog, List<Name> sources, List<Name> types, List<PersistentQuery> queries) {
    static Owned select(ChangeOwner statement, Catalog catalog) {
        String name = statement.name();
        return switch (statement.scope()) {
            case USER ->
                new Owned(
                        catalog,
                        ownedBy(name, catalog.sources()),
                        ownedBy(name, catalog.types()),
                        catalog.queries(query -> query.origin().owner().equals(name)));
            case QUERY -> {
                PersistentQuery query = catalog.query(name);
                yield new Owned(
                        catalog,
                        query.inserts()
                                ? List.of()
                                : List.of(catalog.source(query.sink().name()).name()),
                        List.of(),
                        List.of(query));
            }
            case STREAM, TABLE -> {
                Source source = catalog.source(Name.quoted(name));
                if (source.isTable() != (statement.scope() == ChangeOwner.Scope.TABLE)) {
                    throw new SqlException(name + " is a " + source.kind());
                }
                yield new Owned(
                        catalog,
                        List.of(source.name()),
                        List.of(),
                        catalog.queries(query -> query.writes(source.name()) && !query.inserts()));
            }
        };
    }

    private static <T> List<Name> ownedBy(String user, Map<Name, Catalog.Entry<T>> entries) {
        return entries.keySet().stream()
                .filter(name -> entries.get(name).origin().owner().equals(user))
                .toList();
    }

    Stream<TopicRight> rights() {
        return queries.stream()
                .flatMap(query -> Stream.concat(
                        query.plan().sources().stream()
                                .map(source -> new TopicRight(AclOperation.READ, source.topic())),
                        Stream.of(
                                new TopicRight(AclOperation.WRITE, query.sink().topic()))));
    }

    /**
     * A query keeps its number, and with it its state, offsets and transactional ids. One that has stopped itself tries
     * again, and stops again if its owner was not the cause.
     *
     * @param topics by job
     */
    Catalog givenTo(String owner, String login, Map<String, QueryTopics> topics) {
        UnaryOperator<Origin> change = old -> new Origin(old.text(), owner, login);
        Map<String, PersistentQuery> all = new HashMap<>(catalog.queries());
        for (PersistentQuery query : queries) {
            boolean resumes = query.reason().isPresent()
                    && !topics.getOrDefault(query.job(), QueryTopics.NONE).hasLostTopic();
            all.put(query.id(), (resumes ? query.withPaused(false) : query).withOrigin(change.apply(query.origin())));
        }
        return new Catalog(
                changed(catalog.sources(), sources, change),
                changed(catalog.types(), types, change),
                all,
                catalog.nextNumber());
    }

    private static <T> Map<Name, Catalog.Entry<T>> changed(
            Map<Name, Catalog.Entry<T>> entries, List<Name> names, UnaryOperator<Origin> change) {
        Map<Name, Catalog.Entry<T>> all = new HashMap<>(entries);
        names.forEach(name ->
                all.compute(name, (same, old) -> new Catalog.Entry<>(old.value(), change.apply(old.origin()))));
        return all;
    }

    /** As in "2 streams, 1 query". Empty if there is nothing. */
    String summary(int connectors) {
        long tables =
                sources.stream().map(catalog::source).filter(Source::isTable).count();
        return Stream.of(
                        count(sources.size() - tables, "stream", "streams"),
                        count(tables, "table", "tables"),
                        count(types.size(), "type", "types"),
                        count(queries.size(), "query", "queries"),
                        count(connectors, "connector", "connectors"))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String count(long count, String one, String many) {
        return count == 0 ? "" : count + " " + (count == 1 ? one : many);
    }
}
