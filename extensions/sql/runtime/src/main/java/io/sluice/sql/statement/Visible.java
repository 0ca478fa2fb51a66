/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Origin;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Query;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** The part of the catalog that one caller may know of: what the caller owns, and what has topics that the caller may describe. */
final class Visible {
    private final Catalog catalog;
    private final Caller caller;
    private Set<String> topics;
    private Boolean administrator;

    Visible(Catalog catalog, Caller caller) {
        this.catalog = catalog;
        this.caller = caller;
    }

    /** By name. */
    List<Catalog.Entry<Source>> sources() {
        return catalog.sources().values().stream()
                .filter(entry -> allows(entry.origin(), Stream.of(entry.value())))
                .sorted(Comparator.comparing(entry -> entry.value().name().text()))
                .toList();
    }

    /** @throws SqlException with a hint that names only what is visible */
    Catalog.Entry<Source> source(Name name) {
        if (!has(name)) {
            throw Source.unknown(
                    name, sources().stream().map(other -> other.value().name()).toList());
        }
        return catalog.sources().get(name);
    }

    boolean has(Name name) {
        Catalog.Entry<Source> entry = catalog.sources().get(name);
        return entry != null
                && (isOwn(entry.origin()) || mayDescribe(entry.value().topic()) || isAdministrator());
    }

    List<PersistentQuery> queries() {
        return catalog.queries(query ->
                allows(query.origin(), Stream.concat(query.plan().sources().stream(), Stream.of(query.sink()))));
    }

    PersistentQuery query(String id) {
        Map<String, PersistentQuery> byId =
                queries().stream().collect(Collectors.toMap(PersistentQuery::id, query -> query));
        return new Catalog(Map.of(), Map.of(), byId, 0).query(id);
    }

    /** The planner's messages name columns, so this comes first. */
    void requireReadable(Query query) {
        for (Query.Relation relation : relations(query)) {
            try {
                Catalog.Entry<Source> known = catalog.sources().get(relation.source());
                caller.require(
                        AclOperation.READ,
                        (known == null ? source(relation.source()) : known)
                                .value()
                                .topic());
            } catch (SqlException mistake) {
                throw mistake.at(relation.position());
            }
        }
    }

    static List<Query.Relation> relations(Query query) {
        return Stream.concat(Stream.of(query.from()), query.joins().stream().map(Query.Join::right))
                .toList();
    }

    boolean isAdministrator() {
        if (administrator == null) {
            administrator = caller.isAdministrator();
        }
        return administrator;
    }

    private boolean allows(Origin origin, Stream<Source> sources) {
        return isOwn(origin) || sources.allMatch(source -> mayDescribe(source.topic())) || isAdministrator();
    }

    private boolean isOwn(Origin origin) {
        return origin.owner().equals(caller.principal());
    }

    private boolean mayDescribe(String topic) {
        if (topics == null) {
            topics = caller.client().topics();
        }
        return topics.contains(topic);
    }
}
