/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static io.sluice.connectors.Records.change;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.connectors.Change;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.WrongSetting;
import io.sluice.connectors.jdbc.Write.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {
    private static final String CONFLUENT = "connector.class=io.confluent.connect.jdbc.JdbcSinkConnector ";

    static Options options(String settings) {
        return new Options(new Settings(JdbcSinkConnector.definition(), values(settings)));
    }

    private static Map<String, String> values(String settings) {
        var values = new HashMap<>(Map.of(Settings.URL, "jdbc:postgresql://127.0.0.1/copy"));
        Pattern.compile("(\\S+?)=(\\S+)")
                .matcher(settings)
                .results()
                .forEach(one -> values.put(one.group(1), one.group(2)));
        return values;
    }

    @ParameterizedTest
    @CsvSource({
        "'', shop.eu.orders, eu, orders, eu.orders orders",
        "'', shop.eu.orders, '', '', eu.orders orders",
        "'', shop.public.__, public, 客户, 客户",
        "'', renamed, eu, orders, renamed",
        "sluice.user=stored, shop.eu.__, eu, 客户, __",
        "connection.url=jdbc:mysql://127.0.0.1/copy, shop.eu.orders, eu, orders, orders",
        "connection.currentSchema=mine, shop.eu.orders, eu, orders, orders",
        "table.name.format=${source.schema}_${source.table}, shop.eu.orders, eu, orders, eu_orders",
        "collection.name.format=${topic}, shop.eu.orders, eu, orders, shop_eu_orders",
        CONFLUENT + ", copy.eu.orders, '', '', eu.orders",
        CONFLUENT + "quote.sql.identifiers=never, ORDERS, '', '', orders"
    })
    void theSourceNamesTheTable(String settings, String topic, String schema, String table, String names) {
        assertThat(options(settings).names.candidates(new SourceTable(topic, topic, schema, table), "copy"))
                .map(TableName::toString)
                .containsExactly(names.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "db.timezone=Asia/Tokyo, db.timezone",
        "timestamp.fields.list=at, timestamp.fields.list",
        "primary.key.mode=record_header, primary.key.mode",
        "pk.mode=record_value delete.enabled=true, delete.enabled",
        "pk.mode=kafka pk.fields=id, pk.fields",
        "table=a table.name.format=b, table.name.format",
        "batch.size=many, batch.size",
        CONFLUENT + "insert.mode=upsert, pk.mode"
    })
    void whatTheSinkCannotObeyIsRefusedByName(String settings, String name) {
        assertThatThrownBy(() -> options(settings))
                .isInstanceOfSatisfying(
                        WrongSetting.class, wrong -> assertThat(wrong.setting()).isEqualTo(name));
    }

    @Test
    void confluentsClassHasItsDefaults() {
        Options options = options(CONFLUENT);

        assertThat(options.mode).isEqualTo(Action.INSERT);
        assertThat(List.of(options.creates, options.altersOwnTables, options.truncates))
                .containsOnly(false);
        assertThat(options.projection.apply(change("1", "{'a':1}")).key()).isNull();
        assertThatThrownBy(() -> options.projection.apply(change("1", null))).hasMessageContaining("delete.enabled");
    }

    @Test
    void aStoredSinkIgnoresWhatItAlwaysHas() {
        Options options = options("sluice.user=stored insert.mode=odd delete.enabled=false db.timezone=Asia/Tokyo");

        assertThat(options.mode).isEqualTo(Action.UPSERT);
        assertThat(options.projection.apply(change("1", null)).isDelete()).isTrue();
        assertThat(options.ignored).containsExactly("db.timezone", "delete.enabled", "insert.mode");
    }

    @Test
    void aStoredSinkTruncatesOnlyIfAsked() {
        Options asked = options("sluice.user=stored truncate.enabled=true");

        assertThat(asked.truncates).isTrue();
        assertThat(asked.ignored).isEmpty();
        assertThat(options("sluice.user=stored").truncates).isFalse();
        assertThat(options("sluice.user=stored truncate.enabled=odd").truncates).isFalse();
    }

    @Test
    void theKeyIsIndependentOfTheListOfFields() {
        Projection projection = options("pk.mode=record_value pk.fields=id fields.whitelist=a").projection;

        Change change = projection.apply(change("'other'", "{'id':'k','a':'x','b':'y'}"));

        assertThat(change.key()).isEqualTo(Map.of("id", "k"));
        assertThat(change.row()).isEqualTo(Map.of("id", "k", "a", "x"));
    }

    @Test
    void aRecordsPositionCanBeItsKey() {
        assertThat(options("pk.mode=kafka").projection.apply(change(null, "{}")).key())
                .isEqualTo(Map.of("__connect_topic", "shop", "__connect_partition", 2, "__connect_offset", 17L));
    }

    @Test
    void deletesCanBeSkipped() {
        assertThat(options("delete.enabled=false").projection.apply(change("1", null)))
                .isNull();
    }

    @Test
    void attemptsBecomeATime() {
        assertThat(options("max.retries=2 retry.backoff.ms=500").retryTimeoutMs).isEqualTo(1_000);
        assertThat(options("retry.backoff.ms=0").retryTimeoutMs).isZero();
        assertThat(options("").retryTimeoutMs).isEqualTo(60_000);
    }
}
