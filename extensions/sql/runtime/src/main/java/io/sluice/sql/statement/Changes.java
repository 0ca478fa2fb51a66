/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import io.sluice.schemas.client.RegistryClientException;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.broker.NodeRegistry;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.catalog.Entries;
import io.sluice.sql.catalog.Entries.Snapshot;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.definition.Context;
import io.sluice.sql.definition.Definitions;
import io.sluice.sql.definition.Origin;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.run.StartOffsets;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** Carries out one definition: it checks the rights, creates the topic, stores the catalog, and waits for the queries that end. */
final class Changes {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    private final Services services;
    private final Caller caller;
    private final Function<Catalog, Context> contexts;

    private record Stored(Catalog before, Change change) {}

    /** @param contexts gives what a statement is planned against */
    Changes(Services services, Caller caller, Function<Catalog, Context> contexts) {
        this.services = services;
        this.caller = caller;
        this.contexts = contexts;
    }

    Change apply(Statement.Definition statement, String text) {
        Stored stored =
                services.catalog().change(snapshot -> new Stored(snapshot.catalog(), store(statement, text, snapshot)));
        Change change = stored.change();
        Consumer<String> warnings = contexts.apply(change.catalog()).warnings();
        services.changed().run();
        Deadline deadline = Deadline.after(STOP_TIMEOUT);
        for (PersistentQuery old : stored.before().queries(query -> !query.paused())) {
            PersistentQuery now = change.catalog().queries().get(old.id());
            if (!old.equals(now) && !services.queries().awaitStopped(old, now == null || now.paused(), deadline)) {
                warnings.accept("The query " + old.id() + " is still stopping, and may write a few more rows");
            }
        }
        Optional<Source> dropped = change.deleteTopic();
        if (dropped.isPresent() && !deleteTopic(dropped.get(), warnings)) {
            Source source = dropped.get();
            return Change.of(change.catalog(), "Dropped the " + source.kind() + " " + source.name());
        }
        return change;
    }

    /** Plans it and checks the rights, but changes nothing. */
    Change plan(Statement.Definition statement, String text, Catalog catalog) {
        return new LogStream(caller, services.resources().clients())
                .define(catalog, statement, seen -> check(statement, text, seen));
    }

    private Change check(Statement.Definition statement, String text, Catalog catalog) {
        Visible visible = new Visible(catalog, caller);
        if (statement instanceof Statement.CreateAs create) {
            visible.requireReadable(create.query());
        } else if (statement instanceof Statement.InsertSelect insert) {
            visible.source(insert.target());
            visible.requireReadable(insert.query());
        } else if (statement instanceof Statement.Alter alter) {
            visible.source(alter.name());
        } else if (statement instanceof Statement.Drop drop && !drop.ifExists()) {
            visible.source(drop.name());
        } else if (statement instanceof Statement.Control control) {
            control.query().ifPresent(visible::query);
        }
        Change change = Definitions.apply(
                statement, contexts.apply(catalog), new Origin(text, caller.principal(), caller.login()));
        requireOwner(catalog.sources(), change.catalog().sources(), Catalog.Entry::origin, "");
        requireOwner(catalog.types(), change.catalog().types(), Catalog.Entry::origin, "the type ");
        requireOwner(catalog.queries(), change.catalog().queries(), PersistentQuery::origin, "the query ");
        return change;
    }

    private <K, V> void requireOwner(Map<K, V> before, Map<K, V> after, Function<V, Origin> origin, String noun) {
        before.forEach((name, entry) -> {
            if (!entry.equals(after.get(name))) {
                caller.requireOwner(origin.apply(entry).owner(), noun + name);
            }
        });
    }

    private Change store(Statement.Definition statement, String text, Snapshot snapshot) {
        Catalog before = snapshot.catalog();
        if (statement instanceof Statement.Control control
                && control.action() == Statement.Control.Action.TERMINATE
                && control.query()
                        .filter(snapshot.unreadableQueries()::containsKey)
                        .isPresent()) {
            String id = control.query().orElseThrow();
            caller.requireOwner("", "the query " + id);
            services.catalog().remove(Entries.QUERY + id);
            return Change.of(before, "Terminated the query " + id);
        }
        Change change = plan(statement, text, before);
        Entries.difference(before, change.catalog()).keySet().stream()
                .filter(snapshot.unreadable()::containsKey)
                .findFirst()
                .ifPresent(key -> caller.requireOwner("", "the unreadable entry " + key));
        change.started().ifPresent(query -> requireRoom(change.catalog(), before, caller.principal()));
        change.deleteTopic().ifPresent(source -> caller.ifExists(AclOperation.DELETE, source.topic()));
        change.createTopic().ifPresent(topic -> create(topic, change));
        change.started()
                .ifPresent(
                        query -> caller.require(AclOperation.WRITE, query.sink().topic()));
        change.registerSchemas(contexts.apply(before).formats());
        change.started().filter(query -> query.number() == before.nextNumber()).ifPresent(query -> {
            services.catalog().reserve(query.number());
            StartOffsets.commit(query, services.resources().clients());
        });
        services.catalog().store(before, change.catalog());
        return change;
    }

    void requireRoom(Catalog after, Catalog before, String owner) {
        requireRoom(Limit.QUERIES, after, before, query -> true, "in the cluster");
        requireRoom(
                Limit.QUERIES_PER_USER,
                after,
                before,
                query -> query.origin().owner().equals(owner),
                "of " + owner);
    }

    /** A limit that was lowered does not keep a query from being replaced. */
    private void requireRoom(
            Limit limit, Catalog after, Catalog before, Predicate<PersistentQuery> counted, String whose) {
        if (after.queries(counted).size()
                > Math.max(before.queries(counted).size(), services.limits().get(limit))) {
            throw new RequestException(
                    Reason.LIMIT,
                    "There are too many queries " + whose + ": "
                            + services.limits().describe(limit) + ". Terminate one");
        }
    }

    /** A sink is as safe as its first source, unless its definition says otherwise. */
    private void create(NewTopic topic, Change change) {
        if (topic.name().startsWith(Names.PREFIX)) {
            throw new SqlException("The names of topics that begin with " + Names.PREFIX + " are reserved");
        }
        Optional<Short> replicas = Optional.of(topic.replicationFactor())
                .filter(given -> given > 0)
                .or(() -> change.started()
                        .map(query -> Client.replicasLike(caller.require(
                                AclOperation.READ, query.plan().sources().get(0).topic()))));
        Map<String, String> settings = new HashMap<>(topic.configs());
        // A row has the time of its source. One from the future would otherwise stop the query for good.
        change.started()
                .ifPresent(query ->
                        settings.put(TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE)));
        NewTopic sink = new NewTopic(topic.name(), Optional.of(topic.numPartitions()), replicas);
        change.started()
                .flatMap(query -> longerRetention(query.plan().sources().get(0).topic(), sink))
                .ifPresent(millis -> settings.putIfAbsent(TopicConfig.RETENTION_MS_CONFIG, millis.toString()));
        caller.create(sink.configs(settings));
    }

    /** Results have the times of their rows, so the default retention would delete those of a long history at once. */
    private Optional<Long> longerRetention(String source, NewTopic sink) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, source);
        if (!caller.require(AclOperation.READ, source).authorizedOperations().contains(AclOperation.DESCRIBE_CONFIGS)) {
            return Optional.empty();
        }
        Config settings = Client.await(
                        caller.client().admin().describeConfigs(List.of(topic)).all())
                .get(topic);
        long millis = retention(settings);
        return caller.client()
                .settingsOfNew(sink)
                .map(Changes::retention)
                .filter(standard -> standard >= 0 && (millis < 0 || millis > standard))
                .map(standard -> millis);
    }

    private static long retention(Config settings) {
        return Long.parseLong(settings.get(TopicConfig.RETENTION_MS_CONFIG).value());
    }

    /** The subjects go first, because their rights may depend on the topic. */
    private boolean deleteTopic(Source source, Consumer<String> warnings) {
        try {
            NodeRegistry registry = services.resources().clients().connection().registry(caller.login());
            Stream.of(source.keyLayout(), source.valueLayout())
                    .filter(layout -> layout.encoding().format().hasSchemas())
                    .forEach(layout -> registry.delete(layout.subject()));
            if (caller.client().topic(source.topic()).isPresent()) {
                Client.await(caller.client()
                        .admin()
                        .deleteTopics(List.of(source.topic()))
                        .all());
                Deadline.after(STOP_TIMEOUT)
                        .await(() -> caller.client().topic(source.topic()).isEmpty());
            }
            return true;
        } catch (KafkaException | RegistryClientException e) {
            // No error, because the catalog has changed, and only a result gets into the audit log.
            warnings.accept(source.name() + " was dropped, but its topic " + source.topic() + " is still there. "
                    + RequestException.of(e).getMessage());
            return false;
        }
    }
}
