/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.sluice.schemas.Json;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Names;
import io.sluice.sql.catalog.Entries.Snapshot;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.errors.ErrorTopics;
import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.run.Execution;
import io.sluice.sql.run.Figures;
import io.sluice.sql.run.Progress;
import io.sluice.sql.run.Run;
import io.sluice.sql.run.Status;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ColumnDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Sources and queries as JSON, as far as one caller may see them. */
public final class Descriptions {
    private final Services services;
    private final Snapshot snapshot;
    private final Caller caller;
    private final Visible visible;

    Descriptions(Services services, Snapshot snapshot, Caller caller) {
        this.services = services;
        this.snapshot = snapshot;
        this.caller = caller;
        this.visible = new Visible(snapshot.catalog(), caller);
    }

    Visible visible() {
        return visible;
    }

    public List<ObjectNode> sources() {
        return visible.sources().stream().map(this::source).toList();
    }

    /** Its name is the one that a statement can put in backticks. Those of its columns may be spelled otherwise in rows. */
    ObjectNode source(Catalog.Entry<Source> entry) {
        Source source = entry.value();
        ObjectNode json = Json.MAPPER
                .createObjectNode()
                .put("name", source.name().text())
                .put("kind", source.kind())
                .put("topic", source.topic())
                .put("keyFormat", source.key().format().name())
                .put("valueFormat", source.value().format().name());
        source.window().ifPresent(window -> json.put("window", Explanation.lower(window.type())));
        json.set(
                "columns",
                Dialect.columns(source.fields(), i -> source.columns().get(i).role() == ColumnDefinition.Role.KEY));
        return json.put("owner", entry.origin().owner())
                .put("statement", entry.origin().text());
    }

    public List<ObjectNode> queries() {
        List<ObjectNode> all = new ArrayList<>();
        Set<String> internal = internalTopics();
        visible.queries().forEach(query -> all.add(query(query, internal)));
        if (!snapshot.unreadableQueries().isEmpty() && visible.isAdministrator()) {
            snapshot.unreadableQueries().forEach((id, reason) -> {
                ObjectNode json = Json.MAPPER
                        .createObjectNode()
                        .put("id", id)
                        .put("state", "failed")
                        .put("reason", reason);
                Stream.of("owner", "statement", "sink", "sinkTopic", "errorTopic")
                        .forEach(unknown -> json.put(unknown, ""));
                putCounts(json.put("rate", 0).put("stateBytes", 0), Counts.NONE);
                Stream.of("sources", "plan").forEach(json::putArray);
                all.add(json);
            });
        }
        return all;
    }

    ObjectNode query(PersistentQuery query) {
        return query(query, internalTopics());
    }

    private Set<String> internalTopics() {
        return services.resources().clients().engine().topics();
    }

    private ObjectNode query(PersistentQuery query, Set<String> internalTopics) {
        Status status = services.queries().status(query);
        Figures figures = services.queries().figures(query);
        Optional<Run> run = services.queries().run(query);
        ObjectNode json = Json.MAPPER.createObjectNode().put("id", query.id()).put("state", status.state());
        status.reason().ifPresent(reason -> json.put("reason", reason));
        json.put("owner", query.origin().owner())
                .put("statement", query.origin().text());
        ArrayNode sources = json.putArray("sources");
        query.plan().sources().forEach(source -> sources.add(source.name().text()));
        Explanation.lines(query.plan()).forEach(json.putArray("plan")::add);
        Execution.of(query.plan()).advice().ifPresent(advice -> json.put("advice", advice));
        Progress progress =
                Progress.of(query, internalTopics, services.resources().clients());
        progress.lag().ifPresent(lag -> json.put("lag", lag));
        putCounts(
                json,
                progress.counts()
                        .or(() -> run.map(here -> here.errors().counts()))
                        .orElse(Counts.NONE));
        return json.put("sink", query.sink().name().text())
                .put("sinkTopic", query.sink().topic())
                .put("rate", figures.rate())
                .put("stateBytes", figures.stateBytes())
                .put("group", Names.application(query.job()))
                .put("errorTopic", Names.errors(query.job()));
    }

    private static void putCounts(ObjectNode json, Counts counts) {
        json.put("errors", counts.errors())
                .put("overflows", counts.overflows())
                .put("warnings", counts.warnings())
                .put(
                        "dropped",
                        counts.dropped().values().stream()
                                .mapToLong(Long::longValue)
                                .sum());
        new TreeMap<>(counts.dropped()).forEach(json.putObject("droppedBy")::put);
    }

    /** They quote records, so they are only for the owner. */
    public List<RawValue> errors(String id) {
        PersistentQuery query = visible.query(id);
        caller.requireOwner(query.origin().owner(), "the query " + id);
        return ErrorTopics.newest(query, services.resources().clients());
    }
}
