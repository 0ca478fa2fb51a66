/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import static io.sluice.connectors.Records.change;
import static io.sluice.connectors.Records.envelope;
import static io.sluice.connectors.Records.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeTest {
    @Test
    void anEnvelopeGivesItsNewRow() {
        Change change = envelope("mysql", "u", "{'id':1}", "{'id':1,'n':2}");

        assertThat(change.row()).isEqualTo(json("{'id':1,'n':2}"));
        assertThat(change.id()).isEqualTo(1);
        assertThat(change.update()).isTrue();
    }

    @Test
    void aRowThatOnlyResemblesAnEnvelopeStaysARow() {
        String row = "{'op':'d','source':'web','after':null}";

        assertThat(change("1", row).row()).isEqualTo(json(row));
    }

    @Test
    void deletesAndTombstonesDeleteTheirKey() {
        assertThat(envelope("postgresql", "d", "{'id':1}", null).isDelete()).isTrue();
        assertThat(change("1", null).isDelete()).isTrue();
        assertThat(change(null, null)).isNull();
    }

    @Test
    void whatNoSinkCanApplyIsRefused() {
        assertThatThrownBy(() -> envelope("postgresql", "u", null, "{}").id()).hasMessageContaining("primary key");
        assertThatThrownBy(() -> change("1", "'text'")).isInstanceOf(Refusal.class);
    }

    @Test
    void aTruncateNamesItsTable() {
        Change change = change(null, "{'op':'t','source':{'connector':'mysql','db':'shop','table':'stock'}}");

        assertThat(change.isTruncate()).isTrue();
        assertThat(change.isDelete()).isFalse();
        assertThat(change.source()).isEqualTo(new Change.Source("shop", "", "stock"));
    }

    @Test
    void aPlaceholderIsNoticedFromAnyDatabaseAndWithoutAnEnvelope() {
        String row = "{'id':1,'text':'__debezium_unavailable_value'}";

        for (Change change : List.of(envelope("mysql", "u", "1", row), change("1", row))) {
            assertThat(change.unavailable()).containsExactly("text");
            assertThat(change.update()).isTrue();
        }
        assertThat(envelope("postgresql", "r", "1", row).row()).isEqualTo(json(row));
        assertThat(envelope("mysql", "r", "1", row).row()).isEqualTo(json(row));
    }

    @Test
    void aPlaceholderDoesNotBecomeDates() {
        Schema days = SchemaBuilder.array(SchemaBuilder.int32().name("io.debezium.time.Date"));
        Schema schema = SchemaBuilder.struct().field("days", days);
        var row = new Struct(schema)
                .put("days", "__debezium_unavailable_value".chars().boxed().toList());

        assertThat(Change.of(new SinkRecord("t", 0, null, 1, schema, row, 0)).unavailable())
                .containsExactly("days");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'__debezium_unavailable_value'",
                "'X19kZWJleml1bV91bmF2YWlsYWJsZV92YWx1ZQ=='",
                "['__debezium_unavailable_value']",
                "[95,95,100,101,98,101,122,105,117,109,95,117,110,97,118,97,105,108,97,98,108,101,95,118,97,108,117,101]"
            })
    void aPlaceholderForALargeValueIsLeftOut(String placeholder) {
        Change change = envelope("postgresql", "u", "{'id':1}", "{'id':1,'text':" + placeholder + "}");

        assertThat(change.row()).isEqualTo(json("{'id':1}"));
        assertThatThrownBy(change::requireWholeRow).hasMessageContaining("REPLICA IDENTITY FULL");
    }

    @Test
    void aSchemaDecodesDatesAndDecimalsAndKeepsNulls() {
        Schema decimal = SchemaBuilder.struct()
                .name("io.debezium.data.VariableScaleDecimal")
                .field("scale", Schema.INT32_SCHEMA)
                .field("value", Schema.BYTES_SCHEMA);
        Schema schema = SchemaBuilder.struct()
                .field("day", SchemaBuilder.int32().name("io.debezium.time.Date"))
                .field("at", SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp"))
                .field("price", decimal)
                .field("n", SchemaBuilder.int32().optional().defaultValue(5));
        var value = new Struct(schema)
                .put("day", -1)
                .put("at", -1L)
                .put("price", new Struct(decimal).put("scale", 2).put("value", new byte[] {-1}));

        Change change = Change.of(new SinkRecord("shop", 0, null, null, schema, value, 0));

        assertThat(change.row().values().toArray())
                .containsExactly(
                        LocalDate.parse("1969-12-31"),
                        Instant.parse("1969-12-31T23:59:59.999999Z"),
                        new BigDecimal("-0.01"),
                        null);
    }

    @Test
    void theTypesOfMongoDbBecomePlainForOtherTargets() {
        String document = "{'at':{'$date':{'$numberLong':'-1000'}},'sums':[{'$numberDecimal':'1.50'}]}";

        Change change =
                envelope("mongodb", "c", "{'_id':{'$oid':'0a'}}", document).withoutExtendedJson();

        assertThat(change.id()).isEqualTo("0a");
        assertThat(Json.write(change.row())).isEqualTo("{\"at\":\"1969-12-31T23:59:59Z\",\"sums\":[\"1.50\"]}");
    }

    @Test
    void aDecimalThatLacksAPartIsRefused() {
        for (String field : List.of("value", "other")) {
            Schema schema = SchemaBuilder.struct()
                    .name("io.debezium.data.VariableScaleDecimal")
                    .field(field, Schema.OPTIONAL_BYTES_SCHEMA)
                    .build();

            assertThatThrownBy(() -> Change.of(new SinkRecord("t", 0, null, null, schema, new Struct(schema), 0)))
                    .isInstanceOf(Refusal.class);
        }
    }
}
