/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Postgres;
import io.sluice.system.connect.differential.HardType;
import io.sluice.system.connect.differential.HardValues;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the hard values of PostgreSQL through Debezium to MongoDB, an index and a data stream. Each value has its own
 * row, so a refusal excuses no other. The differential test covers the way to the topic, so the topic in JSON is the
 * reference here, also for Avro.
 */
@Tag("connect")
@Tag("soak")
class DocumentValuesIT {
    private static final List<String> FORMATS = List.of("json", "avro");
    private static final String[] JSON_KEYS = {
        "key.converter=org.apache.kafka.connect.json.JsonConverter", "key.converter.schemas.enable=false"
    };
    private static final int LAST = -1;

    private record Row(HardType type, String value) {}

    private final HardValues values = HardValues.postgres();
    private final List<Row> rows = values.types().stream()
            .flatMap(type -> type.allValues().stream().map(value -> new Row(type, value)))
            .toList();
    private final Map<Integer, JsonNode> sent = new TreeMap<>();
    private final List<String> differences = new ArrayList<>();

    @Test
    void everyHardValueArrivesOrIsRefused(
            @TempDir Path database, @TempDir Path collections, @TempDir Path indexes, @TempDir Path data)
            throws Exception {
        try (var postgres = new Postgres(database);
                var mongo = new Mongo(collections);
                var search = new OpenSearch(indexes);
                var sluice = new OwnConnectors(data, "postgres mongodb elasticsearch")) {
            send(postgres, sluice);
            search.call("PUT", "/_index_template/streams", "{\"index_patterns\":[\"stream-*\"],\"data_stream\":{}}");
            for (String format : FORMATS) {
                Set<Integer> ids = ids(awaitRecords(sluice, format));
                assertThat(ids.size()).as("rows in %s", format).isGreaterThan(rows.size() * 9 / 10);
                String name = "mongo-" + format;
                createSink(sluice, name, format, "mongodb://127.0.0.1:" + mongo.port() + "/" + name);
                compare(sluice, name, ids, () -> mongo.database(name)
                        .getCollection("hard", BsonDocument.class)
                        .find()
                        .map(document -> parse(document.toJson()))
                        .into(new ArrayList<>()));
                for (String index : List.of("index-" + format, "stream-" + format)) {
                    createSink(sluice, index, format, "elasticsearch://127.0.0.1:" + search.port() + "/" + index);
                    compare(sluice, index, ids, () -> {
                        search.call("POST", "/" + index + "/_refresh", "");
                        boolean done = search.call("GET", "/" + index + "/_count?q=id:%22" + LAST + "%22", "")
                                        .path("count")
                                        .asInt()
                                > 0;
                        return done
                                ? search.call("GET", "/" + index + "/_search?size=10000", "")
                                        .findValues("_source")
                                : List.of();
                    });
                }
            }
            new DocumentSink(sluice, "mongo-avro")
                    .awaitWarning("c_timestamp of the collection hard loses microseconds");
        }
        assertThat(differences).isEmpty();
    }

    private void send(Postgres postgres, OwnConnectors sluice) {
        String columns = values.types().stream()
                .map(type -> type.name() + " " + type.sql())
                .collect(joining(", "));
        postgres.sql(
                "postgres",
                values.setup() + "ALTER USER postgres PASSWORD '" + OwnConnectors.PASSWORD + "';"
                        + "CREATE TABLE hard (id int PRIMARY KEY, " + columns
                        + "); ALTER TABLE hard REPLICA IDENTITY FULL;"
                        + "INSERT INTO hard VALUES (-2);");
        for (String format : FORMATS) {
            sluice.createTopics(format + ".public.hard");
            // By default, the first value that Debezium cannot convert stops the source.
            create(
                    sluice,
                    format,
                    format,
                    "--from",
                    "postgres://postgres@127.0.0.1:" + postgres.port() + "/postgres",
                    "--tables=hard",
                    "event.converting.failure.handling.mode=warn",
                    "event.processing.failure.handling.mode=warn",
                    "errors.tolerance=all");
            sluice.read(format + ".public.hard", 1);
        }
        postgres.sql(
                "postgres",
                IntStream.range(0, rows.size())
                        .mapToObj(id -> "INSERT INTO hard (id, %s) VALUES (%d, %s);"
                                .formatted(
                                        rows.get(id).type().name(),
                                        id,
                                        rows.get(id).value()))
                        .collect(joining("\n", "BEGIN;", "INSERT INTO hard VALUES (" + LAST + "); COMMIT;")));
        awaitRecords(sluice, "json").stream()
                .map(record -> parse(record.value()).get("after"))
                .forEach(row -> sent.put(row.get("id").asInt(), row));
    }

    private void compare(OwnConnectors sluice, String sink, Set<Integer> ids, Callable<List<JsonNode>> target) {
        var copy = new TreeMap<Integer, JsonNode>();
        sluice.awaiting().pollInterval(Duration.ofSeconds(1)).until(() -> {
            target.call().forEach(document -> copy.put(document.get("id").asInt(), document));
            return copy.containsKey(LAST);
        });
        Set<Integer> refused = ids(sluice.read(sink + ".dead-letters", ids.size() - copy.size()));
        for (int id : ids) {
            if (id < 0) {
                continue;
            }
            Row row = rows.get(id);
            String column = row.type().name();
            if (refused.contains(id)) {
                System.out.println(sink + " refuses " + row.value());
                // With a schema, 70 bits are a number that no dynamic mapping takes.
                if (row.value().equals(row.type().ordinary())
                        && !row.type().sql().startsWith("bit(70)")) {
                    differences.add(sink + " refuses the ordinary " + row.value());
                }
            } else {
                JsonNode stored = copy.get(id).path(column);
                JsonNode expected =
                        sent.getOrDefault(id, ConnectNode.JSON.missingNode()).path(column);
                if (!new DocumentValue(row.type().sql(), sink.endsWith("avro")).matches(expected, stored)) {
                    differences.add(
                            "%s has %.80s instead of %.80s for %s".formatted(sink, stored, expected, row.value()));
                }
            }
        }
        System.out.println(sink + ": " + ids.size() + " rows, " + refused.size() + " refused");
    }

    private static void createSink(OwnConnectors sluice, String name, String format, String url) {
        create(sluice, format, name, "--to", url, "--topics", format + ".public.hard");
    }

    private static void create(OwnConnectors sluice, String format, String... arguments) {
        String[] option = format.equals("json") ? new String[0] : new String[] {"--format=" + format};
        sluice.create(
                Stream.of(arguments, option, JSON_KEYS).flatMap(Stream::of).toArray(String[]::new));
    }

    private static List<ConsumerRecord<String, String>> awaitRecords(OwnConnectors sluice, String format) {
        return sluice.awaiting().until(() -> sluice.read(format + ".public.hard", 2), records -> ids(records)
                .contains(LAST));
    }

    private static Set<Integer> ids(List<ConsumerRecord<String, String>> records) {
        return new TreeSet<>(records.stream()
                .map(record -> parse(record.key()).get("id").asInt())
                .toList());
    }

    private static JsonNode parse(String json) {
        try {
            return OpenSearch.JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
