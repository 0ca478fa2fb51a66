/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.Settings;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.catalog.Entries.Snapshot;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Context;
import io.sluice.sql.definition.Lineage;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Topics;
import io.sluice.sql.run.Status;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Bindings;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.syntax.Syntax;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AclOperation;

/** The settings and variables of one request, and the catalog as its current statement sees it. One thread uses it. */
public final class Session {
    private final Services services;
    private final Caller caller;
    private final Request request;
    private final Formats formats;
    private final Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> warnings = new LinkedHashSet<>();
    private Settings settings = Settings.DEFAULT;
    private Snapshot snapshot;

    /** @throws SqlException for a setting that is not allowed */
    public Session(Services services, Caller caller, Request request) {
        this.services = services;
        this.caller = caller;
        this.request = request;
        this.formats = services.resources().formats(caller.login());
        request.variables().forEach((name, value) -> define(name, Optional.ofNullable(value)));
        request.settings().forEach((name, value) -> set(name, Optional.ofNullable(value)));
    }

    Services services() {
        return services;
    }

    Caller caller() {
        return caller;
    }

    Request request() {
        return request;
    }

    List<Script.Piece> pieces() {
        return Script.split(request.sql(), services.limits());
    }

    /** Reads the catalog anew, because the statement may use what an earlier one has defined. */
    Statement parse(Script.Piece piece) {
        if (snapshot != null) {
            caller.forget();
        }
        snapshot = caller.catalogEnd().map(services.catalog()::upTo).orElseGet(services.catalog()::latest);
        Bindings bindings =
                new Bindings(variables, request.parameters(), snapshot.catalog().typesByName());
        services.parsers().acquireUninterruptibly();
        try {
            return Syntax.statement(piece, bindings, services.limits());
        } finally {
            services.parsers().release();
        }
    }

    Catalog catalog() {
        return snapshot.catalog();
    }

    Context context(Catalog catalog) {
        Topics topics = topic -> caller.ifExists(AclOperation.DESCRIBE, topic).stream()
                .mapToInt(found -> found.partitions().size())
                .findFirst();
        return new Context(catalog, settings, topics, formats, services.limits(), warnings::add);
    }

    Plan plan(Query query) {
        Catalog seen = log().addTo(catalog(), new Statement.Select(query));
        new Visible(seen, caller).requireReadable(query);
        Plan plan = context(seen).plan(query);
        plan.sources().forEach(this::warnIfStale);
        return plan;
    }

    /** The warning names no query, because the caller may have no right to see it. */
    private void warnIfStale(Source source) {
        new Lineage(catalog())
                .ancestors(source.topic()).stream()
                        .map(services.queries()::status)
                        .filter(Status::isHalted)
                        .findFirst()
                        .ifPresent(status -> warn("The " + source.kind() + " " + source.name()
                                + " may be out of date: a query that feeds it has the state " + status.state()
                                + ". See SHOW QUERIES"));
    }

    ObjectNode describe(Statement.Describe describe) {
        snapshot = new Snapshot(
                log().addTo(catalog(), describe), snapshot.unreadable(), snapshot.topics(), snapshot.statuses());
        return listings().source(describe.name());
    }

    LogStream log() {
        return new LogStream(caller, services.resources().clients());
    }

    public Descriptions descriptions() {
        return new Descriptions(services, snapshot == null ? services.catalog().latest() : snapshot, caller);
    }

    Listings listings() {
        return new Listings(descriptions(), context(catalog()), caller, variables, connectors());
    }

    Connectors connectors() {
        return new Connectors(
                services.resources().clients().connection().connect(caller.login()), request.connectors());
    }

    Dialect dialect() {
        return Dialect.of(request.isKsqlDb(), settings, services.limits());
    }

    void set(String name, Optional<String> value) {
        if (Settings.isIgnored(name)) {
            warn("The setting " + name + " has no effect");
        }
        settings = value.map(text -> settings.with(name, text)).orElseGet(() -> settings.without(name));
    }

    void define(String name, Optional<String> value) {
        variables.compute(name, (same, old) -> value.orElse(null));
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    /** Those since the last call. */
    ArrayNode takeWarnings() {
        ArrayNode taken = Json.MAPPER.valueToTree(warnings);
        warnings.clear();
        return taken;
    }

    /** The client sends them with its next request. */
    void addState(ObjectNode answer) {
        ObjectNode chosen = answer.putObject("settings");
        settings.values().forEach((setting, value) -> chosen.put(setting.key(), value));
        variables.forEach(answer.putObject("variables")::put);
    }
}
