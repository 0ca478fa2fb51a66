/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.client.RegistryClient;
import io.sluice.schemas.client.RegistryClientException;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.sql.Name;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.NodeRegistry;
import io.sluice.sql.catalog.Entries;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.format.Registry;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import io.sluice.sql.source.SourceWriter;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Statement;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.header.Headers;

/**
 * Runs a case on a node. It touches nothing that existed before: a statement is sent only if the runner's own catalog,
 * which starts empty, accepts it, and only if its names are free.
 */
final class NodeBroker implements Broker {
    private static final Pattern SCHEMA_ID = Pattern.compile("(?i)(_SCHEMA_ID\\s*=\\s*'?)(\\d{1,9})");
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private final Node node;

    /** Closed before the topics are deleted, because a producer that knows a topic creates it again. */
    private final Client writer;

    private final RegistryClient schemas;
    private final NodeRegistry registry;
    private final Set<String> foreignTopics;
    private final Set<String> foreignEntries = new HashSet<>();
    private final Set<String> topics = new HashSet<>();
    private final Set<String> subjects = new HashSet<>();

    /** The subjects that others refer to, each before those that it refers to itself. They are deleted last. */
    private final Deque<String> imports = new ArrayDeque<>();

    private final Map<Integer, Integer> schemaIds = new HashMap<>();

    /** The node numbers its queries itself. */
    private final Map<String, String> queryIds = new HashMap<>();

    private Catalog catalog = Catalog.EMPTY;

    NodeBroker(Node node) {
        this.node = node;
        this.writer = new Client(node.kafka());
        this.schemas = node.registry();
        this.registry = new NodeRegistry(() -> schemas);
        this.foreignTopics = node.client().topics();
        node.run("SHOW TYPES")
                .path("rows")
                .forEach(type -> foreignEntries.add(Entries.TYPE + type.get(0).asText()));
        node.get("/v1/sql/sources")
                .path("sources")
                .forEach(source ->
                        foreignEntries.add(Entries.SOURCE + source.get("name").asText()));
    }

    @Override
    public void prepare(List<Case.Topic> given) {
        for (Case.Topic topic : given) {
            claim(topic.name());
            node.client()
                    .create(new NewTopic(topic.name(), Optional.of(topic.partitions()), Optional.empty())
                            .configs(Map.of(TopicConfig.RETENTION_MS_CONFIG, "-1")));
            Optional.ofNullable(topic.keySchema()).ifPresent(schema -> register(topic.name() + "-key", schema));
            Optional.ofNullable(topic.valueSchema()).ifPresent(schema -> register(topic.name() + "-value", schema));
        }
    }

    private void claim(String topic) {
        if (foreignTopics.contains(topic)) {
            throw exists("topic " + topic);
        } else if (!topics.contains(topic)) {
            Stream.of(topic + "-key", topic + "-value").forEach(this::claimSubject);
            topics.add(topic);
        }
    }

    private void claimSubject(String subject) {
        if (!subjects.contains(subject) && schemas.latest(subject).isPresent()) {
            throw exists("subject " + subject);
        }
        subjects.add(subject);
    }

    private static CaseFailure exists(String what) {
        return new CaseFailure("The " + what + " exists already on this cluster");
    }

    private void register(String subject, Case.Schema schema) {
        List<Reference> references = new ArrayList<>();
        for (Case.Schema imported : schema.references()) {
            register(imported.name(), imported);
            if (!imports.contains(imported.name())) {
                imports.addFirst(imported.name());
            }
            String path =
                    "/subjects/" + URLEncoder.encode(imported.name(), UTF_8).replace("+", "%20") + "/versions/latest";
            references.add(new Reference(
                    imported.name(),
                    imported.name(),
                    node.get(path).get("version").asInt()));
        }
        claimSubject(subject);
        try {
            int id = schemas.register(subject, new SchemaSource(schema.type(), schema.text(), references))
                    .id();
            Optional.ofNullable(schema.id()).ifPresent(given -> schemaIds.put(given, id));
        } catch (RegistryClientException refused) {
            throw new CaseFailure("The schema of " + subject + " is refused. " + refused.getMessage());
        }
    }

    @Override
    public Registry registry() {
        return registry;
    }

    /** An id that the case does not give must stay unknown. */
    @Override
    public String withSchemaIds(String script) {
        return SCHEMA_ID
                .matcher(script)
                .replaceAll(
                        id -> id.group(1) + schemaIds.getOrDefault(Integer.valueOf(id.group(2)), Integer.MAX_VALUE));
    }

    @Override
    public OptionalInt partitions(String topic) {
        if (foreignTopics.contains(topic)) {
            throw exists("topic " + topic);
        }
        return node.client().topic(topic).stream()
                .mapToInt(found -> found.partitions().size())
                .findFirst();
    }

    @Override
    public void apply(Sent sent, Statement.Definition definition, Catalog before, Change change) {
        Set<String> changed = Entries.difference(before, change.catalog()).keySet();
        changed.stream().filter(foreignEntries::contains).findFirst().ifPresent(key -> {
            throw exists(key.replaceFirst("/", " "));
        });
        change.createTopic().ifPresent(topic -> claim(topic.name()));
        if (definition instanceof Statement.Control control) {
            before.queries(query -> changed.contains(Entries.QUERY + query.id()))
                    .forEach(query -> node.run(control.action() + " "
                            + Name.quoted(queryIds.get(query.id())).sql()));
        } else if (!changed.isEmpty()) {
            JsonNode result = node.run(sent);
            change.started()
                    .ifPresent(query ->
                            queryIds.put(query.id(), result.at("/query/id").asText()));
        }
        catalog = change.catalog();
        catchUp();
    }

    @Override
    public void insert(Sent sent, List<ProducerRecord<byte[], byte[]>> records) {
        node.run(sent);
        catchUp();
    }

    @Override
    public void write(Source target, byte[] key, byte[] value, long timestamp, Headers headers) {
        int partition = key == null
                ? 0
                : SourceWriter.partition(
                        key,
                        target.window().filter(window -> key.length >= window.suffixBytes()),
                        partitions(target.topic()).orElseThrow());
        writer.write(
                writer.existing(target.topic()),
                List.of(new ProducerRecord<>(target.topic(), partition, timestamp, key, value, headers)));
        catchUp();
    }

    /** A query may write to the source of one that was looked at before it, so one look is not enough. */
    private void catchUp() {
        int active = catalog.queries(query -> !query.paused()).size();
        AtomicInteger calm = new AtomicInteger();
        if (active > 0
                && !Deadline.after(TIMEOUT)
                        .await(() -> calm.updateAndGet(looks -> isIdle() ? looks + 1 : 0) >= Math.min(2, active))) {
            throw new CaseFailure("The queries have not caught up after " + TIMEOUT.toSeconds() + " seconds");
        }
    }

    private boolean isIdle() {
        return ownQueries().allMatch(query -> {
            if (query.has("reason")) {
                throw new CaseFailure("The query " + query.get("id").asText() + " has failed: "
                        + query.get("reason").asText());
            }
            String state = query.get("state").asText();
            return state.equals("paused")
                    || (state.equals("running") && query.path("lag").asLong(1) == 0);
        });
    }

    private Stream<JsonNode> ownQueries() {
        return node.get("/v1/sql/queries")
                .path("queries")
                .valueStream()
                .filter(query -> queryIds.containsValue(query.get("id").asText()));
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> records(String topic) {
        List<TopicPartition> partitions = Client.partitions(node.client().existing(topic));
        // The marker of the last transaction may still be on its way.
        Map<TopicPartition, Long> ends =
                node.client().offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> reader = Connection.reader(node.kafka())) {
            reader.assign(partitions);
            while (partitions.stream().anyMatch(partition -> reader.position(partition) < ends.get(partition))) {
                reader.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }

    @Override
    public boolean isOrdered(String topic) {
        return partitions(topic).orElseThrow() == 1;
    }

    @Override
    public Rows select(Sent sent, Query query, Plan plan) {
        return NodeRows.read(node.post("/v1/sql/events", sent), plan.columns());
    }

    @Override
    public Optional<String> firstError() {
        return ownQueries()
                .filter(query -> query.get("errors").asLong() > 0)
                .map(query -> "the query " + query.get("id").asText() + " counts " + query.get("errors"))
                .findFirst();
    }

    @Override
    public void close() {
        // A case that has timed out must still clean up.
        boolean unused = Thread.interrupted();
        writer.close();
        node.run(Stream.of(
                        catalog.queries().keySet().stream()
                                .map(id -> "TERMINATE "
                                        + Name.quoted(queryIds.get(id)).sql()),
                        catalog.sourcesByName().values().stream()
                                .map(source -> "DROP " + source.kind() + " "
                                        + source.name().sql()),
                        catalog.types().keySet().stream().map(type -> "DROP TYPE " + type.sql()))
                .flatMap(statements -> statements)
                .collect(Collectors.joining(";", "", ";")));
        Stream.concat(subjects.stream().filter(subject -> !imports.contains(subject)), imports.stream())
                .forEach(schemas::delete);
        topics.retainAll(node.client().topics());
        Client.await(node.client().admin().deleteTopics(topics).all());
        Deadline.after(TIMEOUT)
                .await(() -> Collections.disjoint(topics, node.client().topics()));
    }
}
