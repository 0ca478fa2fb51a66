/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check.column;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.connect.worker.check.column.ColumnCheck.Finding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnRulesTest {
    private static final String AVRO = "value.converter=SchemaConverter decimal.handling.mode=precise";
    private static final String FULL = "ALTER TABLE t REPLICA IDENTITY FULL";

    @ParameterizedTest
    @ValueSource(strings = {"int4", "text", "timestamp", "timestamptz", "numeric", "uuid", "jsonb", "float8"})
    void anOrdinaryColumnGetsNoWarning(String type) {
        assertThat(postgres(type, 0, FULL).findings(presetWith(""))).allMatch(Finding::rare);
        assertThat(postgres(type, 0, FULL).findings(presetWith(AVRO))).allMatch(Finding::rare);
    }

    @ParameterizedTest
    @ValueSource(strings = {"int4", "text", "timestamptz", "numeric", "uuid", "jsonb", "float8"})
    void aFirstTableIsNotNamedAtAll(String type) {
        assertThat(postgres(type, 0, FULL).findings(presetWith(""))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"numeric, NaN stops", "timestamp, 294247", "interval, 2^31 hours", "float8, -0"})
    void aRareValueOfPostgresIsNamed(String type, String words) {
        assertThat(postgres(type, 0, null).findings(presetWith(AVRO + " value.converter.format=json-schema")))
                .anyMatch(finding -> finding.rare() && finding.line().contains(words));
    }

    @ParameterizedTest
    @CsvSource({"datetime, datetime, 1582", "date, date, zero month", "bigint, bigint unsigned, 2^63"})
    void aRareValueOfMySqlIsNamed(String base, String declared, String words) {
        assertThat(new MySqlColumn(base, declared, "", 0, true, false, false).findings(presetWith("")))
                .anyMatch(finding -> finding.rare() && finding.line().contains(words));
    }

    @Test
    void oneLossDoesNotHideAnother() {
        var column = new MySqlColumn("date", "date", "", 0, false, true, true);

        assertThat(warnings(column.findings(presetWith("")))).contains("sql_mode", "adjuster", "CASCADE");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unheard_of | 0 | ''                              | may not arrive
            interval   | 1 | ''                              | may not arrive
            int4       | 2 | ''                              | several dimensions
            numeric    | 1 | ''                              | stops the source
            interval   | 0 | ''                              | interval.handling.mode=string
            pg_lsn     | 0 | include.unknown.datatypes=false | include.unknown.datatypes=true
            numeric    | 0 | decimal.handling.mode=precise   | without the scale
            timestamp  | 0 | time.precision.mode=connect     | time.precision.mode
            bytea      | 1 | binary.handling.mode=hex        | binary.handling.mode
            float8     | 0 | value.converter=JsonConverter   | NaN
            """)
    void aLossInPostgresIsAWarning(String type, int dimensions, String settings, String words) {
        assertThat(warnings(postgres(type, dimensions, null).findings(presetWith(settings))))
                .contains(words);
    }

    @Test
    void aNegativeScaleIsNamedForAvro() {
        var type = new PostgresType("numeric(3,-2)", "numeric", (3 << 16) + 2046 + 4, false, false);

        assertThat(type.loss(presetWith(AVRO)).orElseThrow()).contains("negative scale");
    }

    @Test
    void aCursorIsRefused() {
        assertThat(postgres("refcursor", 0, null).findings(presetWith("")))
                .singleElement()
                .matches(Finding::refuses);
    }

    @Test
    void anAmountIsNamedIfNanWouldBeLostSilently() {
        SourceSettings settings = presetWith(AVRO + " event.converting.failure.handling.mode=warn");

        assertThat(warnings(postgres("numeric", 0, null).findings(settings))).contains("NaN becomes NULL");
    }

    @Test
    void anArrayWithoutAPlaceholderNeedsTheFullIdentity() {
        assertThat(postgres("float4", 1, FULL).findings(presetWith("")))
                .singleElement()
                .matches(finding -> finding.refuses() && finding.line().endsWith(FULL));
        assertThat(postgres("float4", 1, null).findings(presetWith(""))).isEmpty();
        assertThat(postgres("float4", 1, FULL).findings(presetWith("snapshot.mode=initial_only")))
                .isEmpty();
        assertThat(postgres("text", 1, FULL).findings(presetWith(""))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            vector | vector(3)       | may not arrive
            year   | year            | 0000
            bigint | bigint unsigned | become negative
            date   | date            | enable.time.adjuster=false
            """)
    void aLossInMySqlIsAWarning(String base, String declared, String words) {
        var column = new MySqlColumn(base, declared, "utf8mb4", 0, false, false, false);

        assertThat(warnings(column.findings(presetWith(AVRO)))).contains(words);
    }

    @Test
    void aColumnThatIsLeftOutIsNotChecked() {
        SourceSettings settings = presetWith("column.exclude.list=public.t.a,.*\\.B");

        assertThat(List.of("public.t.a", "public.t.ab", "public.t.b"))
                .filteredOn(settings::includes)
                .containsExactly("public.t.ab");
    }

    private static String warnings(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> !finding.refuses() && !finding.rare())
                .map(Finding::line)
                .collect(joining("\n"));
    }

    private static PostgresColumn postgres(String type, int dimensions, String fullIdentity) {
        return new PostgresColumn(
                new PostgresType(type, type, 6, dimensions > 0, false),
                dimensions > 1,
                false,
                false,
                true,
                fullIdentity,
                true);
    }

    private static SourceSettings presetWith(String changes) {
        var settings = new HashMap<>(Map.of(
                "decimal.handling.mode", "string",
                "include.unknown.datatypes", "true",
                "event.converting.failure.handling.mode", "fail"));
        String[] words = changes.split("[ =]", -1);
        for (int i = 1; i < words.length; i += 2) {
            settings.put(words[i - 1], words[i]);
        }
        return new SourceSettings(settings);
    }
}
