/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.TestCertificate;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfluentConverterTest {
    private static final Schema SALE = SchemaBuilder.struct()
            .name("shop.Sale")
            .field("item", Schema.STRING_SCHEMA)
            .field("at", Timestamp.SCHEMA)
            .build();
    private static final Struct APPLE =
            new Struct(SALE).put("item", "apple").put("at", Timestamp.toLogical(Timestamp.SCHEMA, 7));
    private static final String REGISTER = "auto.register.schemas";
    private static final String LATEST = "use.latest.version";

    private final FakeRegistry registry = new FakeRegistry();

    @AfterEach
    void stop() {
        registry.close();
    }

    @Test
    void theClassChoosesTheFormat() {
        write();
        registry.converter(ConfluentConverter.JsonSchema.class).fromConnectData("t", SALE, APPLE);

        assertThat(registry.schemas).extracting(SchemaSource::type).containsExactly(SchemaType.AVRO, SchemaType.JSON);
    }

    @ParameterizedTest
    @CsvSource({"value, Record, shop.Sale", "value, TopicRecord, t-shop.Sale", "key, Record, t-value"})
    void onlyTheStrategyOfItsOwnPartNamesTheSubject(String part, String strategy, String subject) {
        write(part + ".subject.name.strategy", "io.confluent.kafka.serializers.subject." + strategy + "NameStrategy");

        assertThat(registry.requests.get(0)).startsWith("/subjects/" + subject + "/versions ");
    }

    @Test
    void aSourceThatMayNotRegisterFailsUntilItsSchemaIsThere() {
        assertThatThrownBy(() -> write(REGISTER, "false", LATEST, "true"))
                .hasMessageContaining("t-value has no schema");
        addSale("", "");
        assertThatThrownBy(() -> write(REGISTER, "false"))
                .isInstanceOf(TaskFailure.class)
                .hasMessageContainingAll("t-value lacks", "value.converter.auto.register.schemas=true");

        write();

        assertThat(write(REGISTER, "false")).isEqualTo(2);
        assertThat(write("normalize.schemas", "true")).isEqualTo(2);
        assertThat(registry.schemas).hasSize(2);
    }

    @Test
    void theLatestVersionOrANamedIdIsUsed() {
        addSale("", "");
        addSale("", "");

        assertThat(write(REGISTER, "false", LATEST, "true")).isEqualTo(2);
        assertThat(write(REGISTER, "false", "use.schema.id", "1")).isEqualTo(1);
    }

    @Test
    void anIncompatibleVersionIsUsedOnlyOnRequest() {
        addSale("Sale", "Order");

        assertThatThrownBy(() -> write(REGISTER, "false", LATEST, "true"))
                .hasMessageContaining("latest.compatibility.strict=false");
        assertThat(write(REGISTER, "false", LATEST, "true", "latest.compatibility.strict", "false"))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "millis, micros, $.at is timestamp-millis",
        "string, bytes, $.item is string",
        "item, other, field $.item"
    })
    void aVersionThatWouldChangeAValueIsNeverUsed(String word, String replacement, String line) {
        addSale(word, replacement);

        assertThatThrownBy(() -> write(REGISTER, "false", LATEST, "true", "latest.compatibility.strict", "false"))
                .isInstanceOf(TaskFailure.class)
                .hasMessageContaining(line);
    }

    @Test
    void theMetadataOfConnectCanBeLeftOut() {
        write("connect.meta.data", "false");

        assertThat(registry.schemas.get(0).text()).contains("timestamp-millis").doesNotContain("connect.");
    }

    @ParameterizedTest
    @CsvSource({"bearer.auth.token, Bearer a:b", "schema.registry.basic.auth.user.info, Basic YTpi"})
    void theNextAddressGetsTheLoginIfTheFirstIsDown(String setting, String header) {
        write(
                "schema.registry.url",
                "http://127.0.0.1:" + ReservedPorts.next() + ", " + registry.url(),
                setting,
                "a:b");

        assertThat(registry.requests).isNotEmpty().allMatch(request -> request.endsWith(header));
    }

    @Test
    void aRegistryIsTrustedThroughTheSettings() {
        TestCertificate authority = TestCertificate.authority("CN=authority");
        try (FakeRegistry secure = new FakeRegistry(authority.context(authority.localhost()))) {
            assertThatThrownBy(() -> write("schema.registry.url", secure.url())).isInstanceOf(TaskFailure.class);

            write(
                    "schema.registry.url", secure.url(),
                    "schema.registry.ssl.truststore.type", "PEM",
                    "schema.registry.ssl.truststore.certificates", authority.certificatePem());

            assertThat(secure.schemas).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "schemas.enable, false, false, false",
        "basic.auth.credentials.source, USER_INFO, false, false",
        "basic.auth.credentials.source, SASL_INHERIT, true, true",
        "decimal.format, numeric, false, false",
        "decimal.format, BASE64, true, false",
        "use.latest.version, true, false, true",
        "enhanced.avro.schema.support, true, true, true",
        "rule.executors, hunter2, true, true"
    })
    void aSettingIsRefusedByNameWhereItWouldMatter(String name, String value, boolean inSource, boolean inSink) {
        var check = new ConverterCheck(ConfluentConverter.Avro.class, "key.converter", Map.of(name, value));

        Map.of(true, inSource, false, inSink)
                .forEach((source, refused) -> assertThat(check.refusals(source).values())
                        .hasSize(refused ? 1 : 0)
                        .allMatch(line -> line.contains("key.converter." + name) && !line.contains(value)));
    }

    @Test
    void aRefusedSettingThatNoValidationHasSeenFailsTheTask() {
        var converter = registry.converter(ConfluentConverter.Avro.class, "rule.executors", "encrypt");

        assertThatThrownBy(() -> converter.fromConnectData("t", SALE, APPLE)).isInstanceOf(TaskFailure.class);
        assertThatThrownBy(() -> converter.toConnectData("t", new byte[5])).isInstanceOf(TaskFailure.class);
    }

    @Test
    void underSluicesOwnNameSuchASettingIsRefusedButAStoredConnectorKeepsRunning() {
        registry.converter(REGISTER, "false").fromConnectData("t", SALE, APPLE);

        assertThat(registry.schemas).hasSize(1);
        assertThat(new ConverterCheck(SchemaConverter.class, "key.converter", Map.of(REGISTER, "false")).refusals(true))
                .containsOnlyKeys("key.converter." + REGISTER);
        assertThat(new ConverterCheck(SchemaConverter.class, "key.converter", Map.of(REGISTER, "true")).refusals(true))
                .isEmpty();
    }

    /** Checks that the values come back, and returns the id of their schema. */
    private int write(String... settings) {
        byte[] record =
                registry.converter(ConfluentConverter.Avro.class, settings).fromConnectData("t", SALE, APPLE);
        if (!List.of(settings).contains("schema.registry.url")) {
            Struct read =
                    (Struct) registry.converter().toConnectData("t", record).value();
            SALE.fields().forEach(field -> assertThat(read.get(field.name())).isEqualTo(APPLE.get(field)));
        }
        return ByteBuffer.wrap(record).getInt(1);
    }

    /** Somebody else's schema, with another order and one more field. */
    private void addSale(String word, String replacement) {
        String text = """
                {"type": "record", "name": "shop.Sale", "fields": [
                  {"name": "at", "type": ["null", {"type": "long", "logicalType": "timestamp-millis"}]},
                  {"name": "count", "type": "int", "default": 1},
                  {"name": "item", "type": "string"}]}""";
        registry.schemas.add(new SchemaSource(SchemaType.AVRO, text.replace(word, replacement), List.of()));
    }
}
