/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static io.sluice.connectors.Records.change;
import static io.sluice.connectors.Records.envelope;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.jdbc.Write.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class TableTest {
    private final List<Misfit> misfits = new ArrayList<>();
    private final Table table = new Table(
            TableName.parse("s.t"),
            List.of(
                    Column.of("id", "text", true, false),
                    Column.of("a", "text", false, false),
                    Column.of("b", "text", false, false),
                    Column.of("sum", "text", false, true)),
            new PostgresDialect());

    @Test
    void aRecordWithAKeyIsUpsertedWithoutItsGeneratedColumns() {
        Write write = plan(change("'k'", "{'A':'x','sum':'y'}"));

        assertThat(sql(write))
                .isEqualTo("INSERT INTO s.t (a, id) OVERRIDING SYSTEM VALUE VALUES (?, ?)"
                        + " ON CONFLICT (id) DO UPDATE SET a = EXCLUDED.a");
        assertThat(write.values()).containsExactly("x", "k");
    }

    @Test
    void aRecordWithoutAKeyIsInserted() {
        assertThat(sql(plan(change(null, "{'id':'k'}")))).endsWith("VALUES (?)");
    }

    @Test
    void aTombstoneUsesOnlyThePrimaryKey() {
        assertThat(sql(plan(change("{'id':'k','a':'x'}", null)))).isEqualTo("DELETE FROM s.t WHERE id = ?");
    }

    @Test
    void anUnavailableValueStaysAsItIs() {
        Change update = envelope("postgresql", "u", "{'id':'k'}", "{'a':'x','b':'__debezium_unavailable_value'}");

        assertThat(sql(plan(update))).isEqualTo("UPDATE s.t SET a = ? WHERE id = ?");
    }

    @Test
    void anUpdateWithOnlyUnavailableValuesWritesNothing() {
        Change update = envelope("postgresql", "u", "{'id':'k'}", "{'b':'__debezium_unavailable_value'}");

        assertThat(plan(update)).isNull();
    }

    @Test
    void anUpdateOfATableWithoutAPrimaryKeyInsertsNoSecondRow() {
        var keyless =
                new Table(TableName.parse("s.t"), List.of(Column.of("a", "text", false, false)), new PostgresDialect());
        Change update = envelope("postgresql", "u", "{'id':'k'}", "{'a':'x'}");

        assertThatThrownBy(() -> keyless.plan(update, Action.UPSERT, misfits))
                .hasMessageContaining("needs a primary key");
    }

    @Test
    void whatDoesNotFitTheTableIsRefused() {
        assertThatThrownBy(() -> plan(change("'k'", "{'c':1}"))).hasMessageContaining("no column \"c\"");
        assertThatThrownBy(() -> plan(change("'k'", "{'a':1,'A':2}"))).hasMessageContaining("two fields");
        assertThatThrownBy(() -> plan(change("{'a':1}", null))).hasMessageContaining("primary key");
    }

    @Test
    void aRunEndsAtARepeatedKeyAndAtAnotherStatement() {
        List<Write> writes = Stream.of(change("1", "{}"), change("2", "{}"), change("1", "{}"), change("3", null))
                .map(this::plan)
                .toList();

        assertThat(Writer.endOfRun(writes, 0)).isEqualTo(2);
        assertThat(Writer.endOfRun(writes, 2)).isEqualTo(3);
    }

    @Test
    void theNamesOfANewTableAreQuoted() {
        Schema schema = SchemaBuilder.struct().field("a\"`); --", Schema.OPTIONAL_INT32_SCHEMA);
        Change change = Change.of(new SinkRecord("t", 0, Schema.INT64_SCHEMA, 1L, schema, new Struct(schema), 0));

        assertThat(new TableDefinition(new PostgresDialect()).of(change, OptionsTest.options("")))
                .isEqualTo("\"a\"\"`); --\" integer, \"record_key\" bigint, PRIMARY KEY (\"record_key\")");
        assertThat(new TableDefinition(new MySqlDialect()).of(change, OptionsTest.options("")))
                .startsWith("`a\"``); --` integer,");
    }

    @Test
    void aNameThatMySqlsDriverWouldMisreadIsRefused() {
        assertThatThrownBy(() -> new MySqlDialect().quote("a\\")).hasMessageContaining("backslash");
    }

    @Test
    void aWrongAddressIsNamedWithoutItsPassword() {
        var problems = new JdbcSinkConnector()
                .validate(Map.of("connection.url", "jdbc:mysql://me:hunter2@127.0.0.1/shop")).configValues().stream()
                        .flatMap(value -> value.errorMessages().stream());

        assertThat(problems)
                .singleElement()
                .asString()
                .contains("connection.user")
                .doesNotContain("hunter2");
    }

    @Test
    void aRenamedColumnIsMissingAlsoIfItsValueIsUnavailable() {
        Change update = envelope("postgresql", "u", "{'id':'k'}", "{'a':'x','c':'__debezium_unavailable_value'}");

        assertThatThrownBy(() -> plan(update)).isInstanceOf(Refusal.class);
        assertThat(misfits).containsExactly(new Misfit.MissingColumn("c"));
    }

    @Test
    void theModeAndTheNamedKeyChooseTheStatement() {
        Table byA = table.withKey(List.of("a"));
        Change row = change("{'a':'k'}", "{'b':'x'}");

        assertThat(sql(byA.plan(row, Action.INSERT, misfits))).endsWith("VALUES (?, ?)");
        assertThat(sql(byA.plan(row, Action.UPDATE, misfits))).isEqualTo("UPDATE s.t SET b = ? WHERE a = ?");
        assertThat(table.withKey(List.of("a", "unknown")).keySize()).isZero();
    }

    @Test
    void aLineShowsOnlyAWholeStatement() {
        assertThat(new TableProblem("x run: y", "z")).hasMessage("x run y. To continue, run: z");
        assertThat(new TableProblem("x", "a\nb")).hasMessage("x");
        assertThat(new TableProblem("x", "a".repeat(1_000))).hasMessage("x");
    }

    @Test
    void aChangeWithNeitherAKeyNorAnOldRowMatchesNoRow() {
        assertThatThrownBy(() -> plan(envelope("postgresql", "d", null, null))).isInstanceOf(Refusal.class);
        assertThat(misfits).containsExactly(new Misfit.MissingKey());
    }

    @Test
    void anExcludedFieldIsNoPartOfTheOldRow() {
        Change delete = change(null, "{'op':'d','source':{'connector':'mysql'},'before':{'a':'x','secret':'y'}}");

        Write write =
                plan(OptionsTest.options("field.exclude.list=secret").projection.apply(delete));

        assertThat(write.values()).containsOnly("x");
    }

    @Test
    void anUnwrappedRowIsWaitedForButNotTheEventOfAnOutbox() {
        List<Change> changes = List.of(change("{'id':1}", "{}"), change("1", "{}"));
        changes.forEach(one -> one.record().headers().addString("__debezium.context.connectorName", "postgresql"));

        assertThat(changes.stream().map(OptionsTest.options("")::waitsForValuesOf))
                .containsExactly(true, false);
    }

    @Test
    void aRedeliveryDoesNotWaitForALetterThatNeverFits() throws Exception {
        var evolution = new Evolution(null, OptionsTest.options(""), null, null, true);
        List<Misfit> hopeless = List.of(
                new Misfit.MissingKey(), new Misfit.OtherType(table.columns().get(0), ""));

        assertThat(evolution.resolve(table, envelope("postgresql", "u", null, "{}"), hopeless))
                .isFalse();
    }

    private Write plan(Change change) {
        return table.plan(change, Action.UPSERT, misfits);
    }

    private String sql(Write write) {
        return table.sql(write.shape()).replace("\"", "");
    }
}
