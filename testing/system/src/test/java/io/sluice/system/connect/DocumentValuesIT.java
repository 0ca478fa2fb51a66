/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import io.sluice.system.clients.Postgres;
import io.sluice.system.connect.differential.HardType;
import io.sluice.system.connect.differential.HardValues;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the hard values of PostgreSQL through Debezium to MongoDB, an index and a data stream. Each value has its own
 * row, so a refusal excuses no other. PostgreSQL then compares the documents with its rows, in document-oracle.sql.
 */
@Tag("connect")
@Tag("soak")
class DocumentValuesIT {
    private static final List<String> FORMATS = List.of("json", "avro");
    private static final List<String> SINKS = Stream.of("mongo-", "index-", "stream-")
            .flatMap(kind -> FORMATS.stream().map(kind::concat))
            .toList();
    private static final int TYPES_PER_TABLE = 32;

    /** This table has no full replica identity, and an update leaves its large values alone. */
    private static final String KEPT = "kept";

    private static final String WITH_PLACEHOLDER = "(?!path|polygon|bit|embedding|numeric)[^\\[]+"
            + "|(text|character varying|jsonb?|bytea|integer|bigint|date|uuid)\\[]";

    private record Row(int id, String table, HardType type, String value) {
        String insert() {
            return """
                    WITH added AS (INSERT INTO %2$s (id, %3$s) VALUES (%1$d, %4$s) RETURNING %3$s)
                    INSERT INTO originals SELECT %1$d, '%2$s.%3$s', '%5$s', concat(%3$s) FROM added;
                    """.formatted(id, table, type.name(), value, type.sql());
        }
    }

    private Postgres postgres;
    private Mongo mongo;
    private OpenSearch search;
    private OwnConnectors sluice;

    private final List<Row> rows = new ArrayList<>();
    private final Map<String, List<HardType>> tables = new TreeMap<>();
    private int markers;

    @Test
    void everyHardValueArrivesOrIsAnnounced(
            @TempDir Path database, @TempDir Path collections, @TempDir Path indexes, @TempDir Path data)
            throws Exception {
        try (var source = new Postgres(database);
                var mongoServer = new Mongo(collections);
                var searchServer = new OpenSearch(indexes);
                var node = new OwnConnectors(data, "postgres mongodb elasticsearch")) {
            postgres = source;
            mongo = mongoServer;
            search = searchServer;
            sluice = node;
            search.call("PUT", "/_index_template/streams", "{\"index_patterns\":[\"stream-*\"],\"data_stream\":{}}");
            createTables();
            FORMATS.forEach(this::createConnectors);
            sql(tables.keySet().stream().map(this::ordinaryRow).collect(joining()) + inserts(true));
            awaitSinks();

            sql(inserts(false) + "UPDATE " + KEPT + " SET updated = true WHERE id >= 0;");
            awaitSinks();
            // A sink writes the dead letters of a batch after its documents.
            awaitSinks();

            for (String sink : SINKS) {
                collectDocuments(sink);
                collectRefusals(sink);
            }
            sql("ANALYZE originals, sinks, copies; SET jit = off; REFRESH MATERIALIZED VIEW results;");
            sql("SELECT sink, result, count(*) FROM results GROUP BY 1, 2 ORDER BY 1, 2;")
                    .forEach(System.out::println);
            assertThat(sql("SELECT count(*) FROM results;")).containsExactly("" + rows.size() * SINKS.size());
            assertThat(sql("SELECT * FROM results WHERE result = 'wrong';")).isEmpty();
        }
    }

    private void createTables() throws IOException {
        HardValues values = HardValues.postgres();
        for (int i = 0; i < values.types().size(); i++) {
            HardType type = values.types().get(i);
            addColumn("hard" + i / TYPES_PER_TABLE, type, type.allValues());
            type.large()
                    .filter(large -> type.sql().matches(WITH_PLACEHOLDER))
                    .ifPresent(large -> addColumn(KEPT, type, List.of(large)));
        }
        var script = new StringBuilder("ALTER USER postgres PASSWORD '" + OwnConnectors.PASSWORD + "';")
                .append(values.setup())
                .append(resource("differential/postgres-oracle.sql"))
                .append(resource("document-oracle.sql"));
        tables.forEach((table, types) -> {
            String column = table.equals(KEPT) ? ", ADD %1$s %2$s, ALTER %1$s SET STORAGE EXTERNAL" : ", ADD %s %s";
            script.append("CREATE TABLE %1$s (id int PRIMARY KEY, updated bool); ALTER TABLE %1$s REPLICA IDENTITY %2$s"
                    .formatted(table, table.equals(KEPT) ? "DEFAULT" : "FULL"));
            types.forEach(type -> script.append(column.formatted(type.name(), type.sql())));
            script.append(';');
        });
        sql(script.toString());
    }

    private void addColumn(String table, HardType type, List<String> values) {
        tables.computeIfAbsent(table, first -> new ArrayList<>()).add(type);
        values.forEach(value -> rows.add(new Row(rows.size(), table, type, value)));
    }

    /** The server then extends its mapping once for each table instead of each column, which is slow. */
    private String ordinaryRow(String table) {
        return tables.get(table).stream()
                .map(type -> type.sql().equals("bit(70)") ? "NULL" : type.ordinary())
                .collect(joining(", ", "INSERT INTO " + table + " VALUES (" + nextMarker() + ", NULL, ", ");"));
    }

    private String inserts(boolean kept) {
        return rows.stream()
                .filter(row -> row.table().equals(KEPT) == kept)
                .map(Row::insert)
                .collect(joining());
    }

    private void createConnectors(String format) {
        String[] topics = tables.keySet().stream()
                .map(table -> format + ".public." + table)
                .toArray(String[]::new);
        sluice.createTopics(topics);
        // By default, the first value that Debezium cannot convert stops the source.
        create(
                format,
                "--from=postgres://postgres@127.0.0.1:" + postgres.port() + "/postgres",
                "--tables=" + String.join(",", tables.keySet()),
                "event.converting.failure.handling.mode=warn",
                "event.processing.failure.handling.mode=warn",
                "errors.tolerance=all");
        String all = "--topics=" + String.join(",", topics);
        String name = "mongo-" + format;
        create(
                name,
                "--to=mongodb://127.0.0.1:" + mongo.port() + "/" + name,
                all,
                "collection=hard",
                "accepted.differences=all");
        for (String index : List.of("index-" + format, "stream-" + format)) {
            create(
                    index,
                    "--to=elasticsearch://127.0.0.1:" + search.port() + "/" + index,
                    all,
                    "table.mismatch=refuse");
        }
    }

    private void create(String name, String... options) {
        var arguments = new ArrayList<>(List.of(name));
        if (name.endsWith("avro")) {
            arguments.add("--format=avro");
        }
        arguments.addAll(List.of(options));
        arguments.add("key.converter=org.apache.kafka.connect.json.JsonConverter");
        arguments.add("key.converter.schemas.enable=false");
        Command.Result result = sluice.tryCreate(OwnConnectors.PASSWORD, arguments.toArray(String[]::new));
        assertThat(result.exitCode()).as("%s", result).isZero();
        sql(result.errors().lines().map(line -> insert("warnings", name, line)).collect(joining()));
    }

    /** Each table gets a row with a negative id, which follows all its earlier changes. */
    private void awaitSinks() {
        sql(tables.keySet().stream().map(table -> insert(table, nextMarker())).collect(joining()));
        for (String sink : SINKS) {
            sluice.awaiting().pollInterval(Duration.ofMillis(200)).until(() -> markersIn(sink) >= markers);
        }
    }

    private int nextMarker() {
        markers++;
        return -markers;
    }

    private long markersIn(String sink) throws Exception {
        if (sink.startsWith("mongo")) {
            return mongo.database(sink).getCollection("hard").countDocuments(Document.parse("{_id:{$lt:0}}"));
        }
        search.call("POST", "/" + sink + "/_refresh", "");
        // A data stream gets a row twice if both the snapshot and the log have it.
        return search.call("GET", "/" + sink + "/_search?size=1000&_source=id&q=id:%3C0", "").findValues("id").stream()
                .distinct()
                .count();
    }

    private void collectDocuments(String sink) throws Exception {
        String json = sink.startsWith("mongo")
                ? mongo.database(sink)
                        .getCollection("hard", BsonDocument.class)
                        .find()
                        .map(document -> new BsonDocument("_source", document).toJson())
                        .into(new ArrayList<>())
                        .toString()
                : search.text("GET", "/" + sink + "/_search?size=10000", "");
        var script = new StringBuilder(insert("sinks", sink));
        // An exact decimal has no negative zero.
        JsonNode all = OpenSearch.JSON.readTree(json.replaceAll("(?<=[:,\\[ ])-0\\.0(?=[,\\]}])", "\"-0\""));
        for (JsonNode document : all.findValues("_source")) {
            int id = document.get("id").asInt();
            if (id >= 0
                    && rows.get(id).table().equals(KEPT)
                            == document.path("updated").asBoolean()) {
                script.append(insert(
                        "copies", sink, id, document.get(rows.get(id).type().name())));
            }
        }
        for (JsonNode connector : sluice.node.get("/v1/connectors").json().get("connectors")) {
            if (connector.get("name").asText().equals(sink)) {
                connector.path("warnings").forEach(line -> script.append(insert("warnings", sink, line.asText())));
            }
        }
        sql(script.toString());
    }

    private void collectRefusals(String sink) throws Exception {
        var letters = new TopicPartition(sink + ".dead-letters", 0);
        var script = new StringBuilder();
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", sluice.node.bootstrap()))) {
            long count = admin.listOffsets(Map.of(letters, OffsetSpec.latest()))
                    .partitionResult(letters)
                    .get()
                    .offset();
            for (var letter : sluice.read(letters.topic(), (int) count)) {
                byte[] reason = letter.headers()
                        .lastHeader("__connect.errors.exception.message")
                        .value();
                JsonNode id = OpenSearch.JSON.readTree(letter.key()).get("id");
                script.append(insert("refusals", sink, id, new String(reason, UTF_8)));
            }
        }
        sql(script.toString());
    }

    private List<String> sql(String script) {
        return postgres.sql("postgres", "BEGIN;" + script + "COMMIT;");
    }

    private static String insert(String table, Object... values) {
        return Stream.of(values)
                .map(value -> String.valueOf(value).replace("'", "''"))
                .collect(joining("', '", "INSERT INTO " + table + " VALUES ('", "');\n"));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = DocumentValuesIT.class.getResourceAsStream("/connect/" + name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
