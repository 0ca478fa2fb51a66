/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cli.connection.CommandFailure;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PresetTest {
    @ParameterizedTest
    @CsvSource({"avro, SchemaConverter, precise", "json-schema, SchemaConverter, precise", "json, JsonConverter, string"
    })
    void aFormatSelectsTheConvertersAndTheDecimals(String format, String converter, String decimals) {
        Map<String, String> settings = source("shop", "postgres://ann@db/shop");

        RecordFormat.apply(format, settings, true);

        assertThat(settings.get("key.converter")).endsWith(converter).isEqualTo(settings.get("value.converter"));
        assertThat(settings).containsEntry("decimal.handling.mode", decimals);
    }

    @ParameterizedTest
    @CsvSource({"avro, have no schema", "protobuf, a sink reads it", "xml, is not json"})
    void aFormatThatASourceCannotWriteIsRefused(String format, String reason) {
        assertThatThrownBy(() -> RecordFormat.apply(format, source("shop", "mongodb://a/shop"), true))
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "postgres://ann@db_1/shop | database.hostname | db_1",
                "postgres://ann@db/shop | database.port | 5432",
                "postgresql://ann@[::1]:6000/shop | database.hostname | [::1]",
                "postgresql://ann@[::1]:6000/shop | database.port | 6000",
                "postgres://ann%40corp@db/shop | database.user | ann@corp",
                "postgres://ann@corp@db/shop | database.user | ann@corp",
                "jdbc:postgresql://db/shop?user=ann | database.user | ann",
                "postgres://ann@db/a+b%20c | database.dbname | a+b c",
                "postgres://ann@db/shop?sslmode=verify-full | database.sslmode | verify-full",
                "postgres://ann@db/shop | decimal.handling.mode | string",
                "mysql://ann@db/shop | database.port | 3306",
                "mysql://ann@db/shop | database.include.list | shop",
                "mysql://ann@db/shop?sslMode=VERIFY_CA | database.ssl.mode | verify_ca",
                "mongodb://ann:hush@a:1,b:2/shop?replicaSet=r | connection.url | mongodb://a:1,b:2/shop?replicaSet=r",
                "mongodb://a/shop | exactly.once.support | required",
            })
    void theAddressOfASourceBecomesSettings(String url, String key, String value) {
        assertThat(source("shop", url)).containsEntry(key, value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "postgres://ann:hush@db/shop?sslmode=require | jdbc:postgresql://db/shop?sslmode=require",
                "mysql://db:1/shop?user=ann&password=hush | jdbc:mysql://db:1/shop",
                "mongodb+srv://ann:hush@db.example.org/shop | mongodb+srv://db.example.org/shop",
                "elasticsearch://ann:hush@search | http://search:9200",
                "elasticsearch+https://ann:hush@search:443/stock | https://search:443",
            })
    void aSinkGetsItsAddressWithoutTheLoginAndADeadLetterTopic(String url, String address) {
        DatabaseUrl parsed = DatabaseUrl.parse("--to", url);

        Map<String, String> settings =
                Preset.sink("copy", parsed, List.of("a", "b")).settings();

        assertThat(parsed.password()).isEqualTo("hush");
        assertThat(settings)
                .containsEntry("connection.url", address)
                .containsEntry("connection.user", "ann")
                .containsEntry("topics", "a,b")
                .containsEntry("errors.deadletterqueue.topic.name", "copy.dead-letters");
        assertThat(settings.toString()).doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ann:hush@db/shop",
                "postgres://ann:hush/1@db/shop",
                "postgres://ann:1/hush@db/shop",
                "postgres://ann:hush%@db/shop",
                "postgres://ann:hush@db",
                "postgres://ann:hush@a,b/shop",
                "oracle://ann:hush@db/shop"
            })
    void aWrongAddressIsNotRepeated(String url) {
        assertThatThrownBy(() -> source("shop", url))
                .isInstanceOf(CommandFailure.class)
                .hasMessageStartingWith("--from: ")
                .hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s.stock", "s..*", "s.a|b", "s.(x", "s.a\\", "s.\\Ea$", "s.${env:X}", "s.grüße 2"})
    void theNameOfATableMatchesOnlyItself(String table) {
        String list = source("shop", "postgres://ann@db/shop", table).get("table.include.list");

        Pattern pattern = Pattern.compile(list, Pattern.CASE_INSENSITIVE);
        assertThat(Stream.of(table, "sxstock", "s.STOCK", "s.a", "b").filter(pattern.asMatchPredicate()))
                .containsExactly(table);
        assertThat(list).doesNotContain(",", "${");
    }

    @ParameterizedTest
    @CsvSource({"s3://id:hush@lake/a/b, s3://lake/a/b, id", "s3://lake, s3://lake/,", "file:///a/b@c, file:///a/b@c,"})
    void aSinkForFilesGetsTheBytesOfJsonRecords(String url, String address, String key) {
        Map<String, String> settings = Preset.sink("lake", DatabaseUrl.parse("--to", url), List.of("a"))
                .settings();

        RecordFormat.apply("json", settings, true);

        assertThat(settings).containsEntry("connection.url", address);
        assertThat(settings.get("s3.access.key")).isEqualTo(key);
        assertThat(settings.get("value.converter")).endsWith("ByteArrayConverter");
    }

    @Test
    void differentNamesGetDifferentValidSlots() {
        Stream<String> names = Stream.of("a_b", "a-b", "a.b", "A_b", "x".repeat(99), "x".repeat(100));

        List<String> slots = names.map(
                        name -> source(name, "postgres://ann@db/shop").get("slot.name"))
                .toList();

        assertThat(slots)
                .startsWith("sluice_a_b")
                .doesNotHaveDuplicates()
                .allMatch(slot -> slot.matches("[a-z0-9_]{1,63}"));
    }

    @Test
    void aPublicationOfSomebodyElseIsNotOfferedForDropping() {
        Map<String, String> settings = Map.of("connector.class", "PostgresConnector", "publication.name", "shared");

        assertThat(DeleteCommand.statements(settings)).containsExactly("SELECT pg_drop_replication_slot('debezium');");
    }

    private static Map<String, String> source(String name, String url, String... tables) {
        return Preset.source(name, DatabaseUrl.parse("--from", url), List.of(tables))
                .settings();
    }
}
