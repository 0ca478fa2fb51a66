/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.postgres;

import io.sluice.sql.Limits;
import io.sluice.sql.Settings;
import io.sluice.sql.SqlException;
import io.sluice.sql.aggregate.Accumulator;
import io.sluice.sql.aggregate.InputKind;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.format.binary.BinaryRows;
import io.sluice.sql.syntax.Syntax;
import io.sluice.sql.type.Field;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws an aggregate and the rows of one group. In a table, further rows come and are taken back. */
record Aggregations(Random random) {
    /**
     * @param columns the letters of the types that {@code x} and {@code y} may have
     * @param theirs in which {@code $x} is the value as an exact number
     */
    record Form(String columns, boolean overTable, String ours, String theirs) {}

    static final List<Form> FORMS = List.of(
            new Form("IS", true, "COUNT(*)", "count(*)"),
            new Form("IFS", true, "COUNT(x)", "count(x)"),
            new Form("IDFSY", true, "COUNT(DISTINCT x)", "count(DISTINCT x)"),
            new Form("IDFSY", true, "COUNT_DISTINCT(x)", "count(DISTINCT x)"),
            new Form("IBDFSTM", true, "MIN(x)", "min(x)"),
            new Form("IBDFSTM", true, "MAX(x)", "max(x)"),
            new Form("ID", true, "SUM(x)", "sum(x)"),
            // A stream has written each sum so far, so each of them must fit.
            new Form("B", false, "SUM(x)", "(array_agg(CAST(so_far AS bigint) ORDER BY n DESC))[1]"),
            new Form("N", true, "SUM(CAST(x AS BIGINT))", "sum(x)"),
            new Form("F", false, "SUM(x)", "sum(x ORDER BY n)"),
            new Form("G", true, "SUM(x)", "CAST(sum($x) AS float8)"),
            new Form("IBDG", true, "AVG(x)", "CAST(avg($x) AS float8)"),
            new Form("IDG", true, "STDDEV_SAMP(x)", "CAST(stddev_samp($x) AS float8)"),
            new Form("IDG", true, "STDDEV_SAMPLE(x)", "CAST(stddev_samp($x) AS float8)"),
            new Form("IDG", true, "VAR_SAMP(x)", "CAST(var_samp($x) AS float8)"),
            new Form("N", true, "CORRELATION(x, y)", "round(CAST(corr(y, x) AS numeric), 12)"),
            new Form("IS", false, "COLLECT_LIST(x)", "COALESCE(array_agg(x ORDER BY n), '{}')"),
            new Form(
                    "IS",
                    false,
                    "LATEST_BY_OFFSET(x)",
                    "(array_agg(x ORDER BY n DESC) FILTER (WHERE x IS NOT NULL))[1]"),
            new Form("IS", false, "EARLIEST_BY_OFFSET(x)", "(array_agg(x ORDER BY n) FILTER (WHERE x IS NOT NULL))[1]"),
            new Form(
                    "IFS",
                    false,
                    "TOPK(x, 2)",
                    "COALESCE((array_agg(x ORDER BY x DESC) FILTER (WHERE x IS NOT NULL))[1:2], '{}')"),
            new Form(
                    "IS",
                    false,
                    "TOPKDISTINCT(x, 2)",
                    "COALESCE((array_agg(DISTINCT x ORDER BY x DESC) FILTER (WHERE x IS NOT NULL))[1:2], '{}')"));

    private record Row(String x, String y) {}

    Trial next() {
        Form form = FORMS.get(random.nextInt(FORMS.size()));
        char letter = form.columns().charAt(random.nextInt(form.columns().length()));
        Column column = letter == 'G' ? Column.F : Column.valueOf(Character.toString(letter));
        boolean isTable = form.overTable() && random.nextBoolean();
        // G is a double of a moderate size, because a stream rounds where PostgreSQL's numeric does not.
        List<Row> kept = rows(column, letter == 'G');
        List<Row> takenBack = isTable ? rows(column, false) : List.of();
        String values = Stream.iterate(0, n -> n + 1)
                .limit(kept.size())
                .map(n -> "(" + n + ", " + column.literal(kept.get(n).x()) + ", "
                        + column.literal(kept.get(n).y()) + ")")
                .collect(Collectors.joining(", "));
        String soFar = form.theirs().contains("so_far") ? ", sum(x) OVER (ORDER BY n) AS so_far" : "";
        return Trial.of(
                form.ours() + " of " + kept + (isTable ? " in a table without " + takenBack : ""),
                outcome(form, column, isTable, kept, takenBack),
                "SELECT " + form.theirs().replace("$x", "CAST(x::text AS numeric) * 1.0000000000000000000000000000")
                        + " FROM (SELECT *" + soFar + " FROM (VALUES " + values + ") AS v (n, x, y)) AS v");
    }

    private List<Row> rows(Column column, boolean moderate) {
        return Stream.generate(() -> new Row(column.draw(random), column.draw(random)))
                .filter(row -> !moderate || row.x() == null || !row.x().contains("e"))
                .limit(1 + random.nextInt(5))
                .toList();
    }

    private static Outcome outcome(Form form, Column column, boolean isTable, List<Row> kept, List<Row> takenBack) {
        Accumulator accumulator = new ExpressionCompiler(
                        List.of(Field.of("X", column.type), Field.of("Y", column.type)), Limits.DEFAULT, warning -> {})
                .aggregate(
                        Syntax.expression(form.ours(), Limits.DEFAULT),
                        isTable ? InputKind.TABLE : InputKind.STREAM,
                        Settings.DEFAULT);
        BinaryRows store = new BinaryRows(List.of(accumulator.stateType()));
        Outcome outcome = new Outcome();
        outcome.type = accumulator.resultType();
        Evaluation evaluation = new Evaluation(Limits.DEFAULT, outcome);
        List<Row> changes =
                Stream.of(takenBack, kept, takenBack).flatMap(List::stream).toList();
        try {
            Object state = accumulator.initial();
            for (int i = 0; i < changes.size(); i++) {
                evaluation.start(new Object[] {
                    column.value(changes.get(i).x()),
                    column.value(changes.get(i).y())
                });
                state = i < takenBack.size() + kept.size()
                        ? accumulator.add(state, evaluation)
                        : accumulator.remove(state, evaluation);
                state = store.read(store.write(new Object[] {state}))[0];
            }
            outcome.value = accumulator.result(state);
        } catch (SqlException stop) {
            outcome.error(form.ours(), stop.getMessage());
        }
        return outcome;
    }
}
