/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each limit of a statement admits its value, and refuses more with its name. */
class LimitsTest {
    private static final String WITH = " WITH (kafka_topic = 's1', format = 'JSON');";
    private static final String SOURCE = "CREATE STREAM s (k INT KEY, a INT)" + WITH;

    @ParameterizedTest
    @EnumSource(names = {"STATEMENT_BYTES", "NESTING", "JOINS", "COLUMNS", "DECIMAL_DIGITS", "WINDOWS_PER_ROW"})
    void aStatementAtALimitIsAcceptedAndOneAboveIsRefused(Limits.Limit limit) {
        int most = Limits.DEFAULT.get(limit);

        assertThatCode(() -> new Planning(Limits.DEFAULT).run(script(limit, most)))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> new Planning(Limits.DEFAULT).run(script(limit, most + 1)))
                .isInstanceOf(SqlException.class)
                .hasMessageContaining(limit.setting());
    }

    private static String script(Limits.Limit limit, int amount) {
        return switch (limit) {
            case STATEMENT_BYTES -> SOURCE + "SELECT '" + "x".repeat(amount - "SELECT '' FROM s".length()) + "' FROM s";
            case NESTING -> SOURCE + "SELECT " + "(".repeat(amount) + "a" + ")".repeat(amount) + " FROM s";
            case JOINS ->
                SOURCE
                        + repeated(
                                amount,
                                i -> "CREATE TABLE t" + i + " (k INT PRIMARY KEY, a INT) WITH (kafka_topic = 't_" + i
                                        + "', partitions = 1, format = 'JSON');",
                                "")
                        + "CREATE STREAM o AS SELECT * FROM s"
                        + repeated(amount, i -> " JOIN t" + i + " ON s.k = t" + i + ".k", "");
            case COLUMNS ->
                "CREATE STREAM s (" + repeated(amount, i -> "c" + i + " INT", ",") + ")" + WITH
                        + "CREATE STREAM o AS SELECT * FROM s";
            case DECIMAL_DIGITS -> "CREATE STREAM s (d DECIMAL(" + amount + ", 0))" + WITH;
            default ->
                SOURCE + "SELECT COUNT(*) FROM s WINDOW HOPPING (SIZE " + amount
                        + " SECONDS, ADVANCE BY 1 SECOND) GROUP BY k EMIT CHANGES";
        };
    }

    private static String repeated(int count, IntFunction<String> part, String between) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(between));
    }

    @ParameterizedTest
    @CsvSource({
        "'(', ')'",
        "'NOT ', ''",
        "'- ', ''",
        "'ABS(', ')'",
        "'ARRAY[', ']'",
        "'CASE WHEN TRUE THEN ', ' END'",
        "'', ' + 1'",
        "'', '->f'",
        "'', '[1]'"
    })
    void deepNestingOfAnyKindIsRefusedBeforeTheStackOverflows(String before, String after) {
        String statement = SOURCE + "SELECT " + before.repeat(10_000) + "a" + after.repeat(10_000) + " FROM s";

        FutureTask<?> planning = new FutureTask<>(() -> new Planning(Limits.DEFAULT).run(statement));

        new Thread(null, planning, "planner", Limits.STACK_BYTES).start();

        assertThatThrownBy(planning::get)
                .cause()
                .isInstanceOf(SqlException.class)
                .hasMessageContaining("sluice.sql.nesting.max");
    }

    @Test
    void longListsAreNoNesting() {
        String statement = SOURCE + "SELECT a FROM s WHERE a IN (" + repeated(10_000, Integer::toString, ",") + ") OR "
                + repeated(10_000, i -> "a = " + i, " OR ");

        assertThat(new Planning(Limits.DEFAULT).run(statement)).isPresent();
    }
}
