/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.sluice.schemas.Json;
import io.sluice.sql.Limits;
import io.sluice.sql.catalog.EntryFormat;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.format.Registry;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.lookup.Lookup;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.LiveRow;
import io.sluice.sql.topology.Topologies;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.JsonTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Runs a case without a node. */
final class MemoryBroker implements Broker, Problems {
    /** No user can name this topic or query. */
    private static final String LIVE = "live query";

    private final MemoryTopics topics = new MemoryTopics();
    private MemoryRegistry registry;
    private Environment environment;
    private String firstError;

    MemoryBroker() throws IOException {}

    @Override
    public void prepare(List<Case.Topic> given) {
        registry = new MemoryRegistry(given);
        environment = new Environment(new Formats(registry, Limits.DEFAULT), Limits.DEFAULT, this, false, true);
        given.forEach(topic -> topics.create(topic.name(), topic.partitions()));
    }

    @Override
    public Registry registry() {
        return registry;
    }

    @Override
    public String withSchemaIds(String script) {
        return script;
    }

    @Override
    public OptionalInt partitions(String topic) {
        return topics.partitions(topic);
    }

    @Override
    public void apply(Sent sent, Statement.Definition definition, Catalog before, Change change) {
        change.registerSchemas(environment.formats());
        change.createTopic().ifPresent(topic -> topics.create(topic.name(), topic.numPartitions()));
        change.deleteTopic().ifPresent(source -> {
            topics.delete(source.topic());
            registry.delete(source.keyLayout().subject());
            registry.delete(source.valueLayout().subject());
        });
        before.queries().keySet().stream()
                .filter(id -> !change.catalog().queries().containsKey(id))
                .forEach(topics::stop);
        change.started()
                .map(MemoryBroker::stored)
                .ifPresent(query -> topics.start(
                        query.id(),
                        query.plan(),
                        input -> Topologies.persistent(query.plan(), query.sink(), input, environment),
                        query.sink().topic()));
        change.catalog().queries().forEach((id, query) -> topics.pause(id, query.paused()));
        topics.catchUp();
    }

    /** A node runs what it reads from its catalog, so a case does too. */
    private static PersistentQuery stored(PersistentQuery query) {
        try {
            return EntryFormat.read(EntryFormat.write(query), PersistentQuery.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void insert(Sent sent, List<ProducerRecord<byte[], byte[]>> records) {
        for (ProducerRecord<byte[], byte[]> record : records) {
            topics.write(
                    record.topic(),
                    record.key(),
                    record.value(),
                    Objects.requireNonNullElse(record.timestamp(), 0L),
                    new RecordHeaders());
        }
    }

    @Override
    public void write(Source target, byte[] key, byte[] value, long timestamp, Headers headers) {
        topics.write(target.topic(), key, value, timestamp, headers);
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> records(String topic) {
        return topics.records(topic);
    }

    @Override
    public boolean isOrdered(String topic) {
        return true;
    }

    @Override
    public Rows select(Sent sent, Query query, Plan plan) {
        List<Field> columns = plan.columns();
        Rows rows = new Rows(new ArrayList<>(), new ArrayList<>());
        for (LiveRow row : query.emit() == Query.Emit.NOTHING ? lookup(plan) : live(plan)) {
            if (rows.present().size() + rows.deleted().size() < query.limit().orElse(Long.MAX_VALUE)) {
                ArrayNode values = Json.MAPPER.createArrayNode();
                IntStream.range(0, columns.size())
                        .forEach(i -> values.add(JsonTrees.forPeople(
                                row.values()[i], columns.get(i).type())));
                (row.deleted() ? rows.deleted() : rows.present()).add(values);
            }
        }
        return rows;
    }

    private List<LiveRow> live(Plan plan) {
        List<LiveRow> rows = new ArrayList<>();
        Function<LiveRow, byte[]> collect = row -> {
            rows.add(row);
            return null;
        };
        topics.start(LIVE, plan, input -> Topologies.live(plan, LIVE, collect, input, environment), LIVE);
        topics.catchUp();
        topics.stop(LIVE);
        return rows;
    }

    private List<LiveRow> lookup(Plan plan) {
        Source source = plan.sources().get(0);
        Lookup lookup = new Lookup(plan, environment.formats(), Limits.DEFAULT, this);
        Map<Object, Optional<Object[]>> rows = new LinkedHashMap<>();
        for (ConsumerRecord<byte[], byte[]> record : topics.records(source.topic())) {
            lookup.read(record)
                    .ifPresent(entry -> rows.put(source.isTable() ? entry.key() : record.offset(), entry.row()));
        }
        return rows.values().stream()
                .flatMap(row -> row.flatMap(lookup::select).stream())
                .map(row -> new LiveRow(null, row, false))
                .toList();
    }

    @Override
    public Optional<String> firstError() {
        return Optional.ofNullable(firstError);
    }

    @Override
    public void error(String place, String reason) {
        firstError = firstError == null ? place + ": " + reason : firstError;
    }

    @Override
    public void overflow() {
        // An error follows.
    }

    @Override
    public void close() throws IOException {
        topics.close();
    }
}
