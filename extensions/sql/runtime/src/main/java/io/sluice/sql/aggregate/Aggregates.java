/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.Settings;
import io.sluice.sql.Settings.Setting;
import io.sluice.sql.SqlException;
import io.sluice.sql.aggregate.Collect.Keep;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Declares each aggregate function once, for the type check and the manual. */
public final class Aggregates {
    private static final List<Declaration> ALL = List.of(
            new Declaration(
                    "APPROX_COUNT_DISTINCT",
                    call -> countDistinct(call, true),
                    "Like `COUNT_DISTINCT`, for groups of any size. For a stream it is an estimate from 2,500 values on, with a standard error of 2 %.",
                    "(value T) -> BIGINT"),
            new Declaration(
                    "AVG",
                    call -> ofNumber(call, Average::new, ExactSums::average),
                    "The mean of the values that are not null, or null if there are none.",
                    "(number) -> DOUBLE"),
            new Declaration(
                    "COLLECT_LIST",
                    call -> collect(call, Keep.FIRST, Setting.COLLECT_LIST_LIMIT),
                    "All values, including nulls, in the order of their arrival. The setting"
                            + " ksql.functions.collect_list.limit keeps only the first ones.",
                    "(value T) -> ARRAY<T>"),
            new Declaration(
                    "COLLECT_SET",
                    call -> collect(call.overStream(), Keep.FIRST_DISTINCT, Setting.COLLECT_SET_LIMIT),
                    "The distinct values, including null, in the order of their arrival. The setting"
                            + " ksql.functions.collect_set.limit keeps only the first ones. Only for streams.",
                    "(value T) -> ARRAY<T>"),
            new Declaration(
                    "CORRELATION",
                    call -> statistic(call.expect(2, 2), Statistic.CORRELATION),
                    "Pearson's correlation coefficient of the rows in which neither number is null. It is null if"
                            + " all x or all y are equal.",
                    "(x number, y number) -> DOUBLE"),
            new Declaration(
                    "COUNT",
                    Aggregates::count,
                    "The number of rows, of values that are not null, or of distinct values. It is always exact.",
                    "(*) -> BIGINT",
                    "(value T) -> BIGINT",
                    "(DISTINCT value T) -> BIGINT"),
            new Declaration(
                    "COUNT_DISTINCT",
                    call -> countDistinct(call, false),
                    "The number of distinct values that are not null. For a stream it keeps a hash of 64 bits for each, so a group holds"
                            + " 131,000 by default. `COUNT(DISTINCT x)` keeps the values.",
                    "(value T) -> BIGINT"),
            new Declaration(
                    "EARLIEST_BY_OFFSET",
                    call -> byOffset(call, Keep.FIRST),
                    "The value that arrived first, or the first n. Nulls are skipped unless ignore_nulls is FALSE."
                            + " Only for streams.",
                    "(value T [, ignore_nulls BOOLEAN]) -> T",
                    "(value T, n INTEGER [, ignore_nulls BOOLEAN]) -> ARRAY<T>"),
            new Declaration(
                    "HISTOGRAM",
                    call -> Multiset.histogram(call.expect(1, 1).input(0, kind -> kind == Kind.STRING)),
                    "How often each value occurs. It counts no nulls.",
                    "(value STRING) -> MAP<STRING, BIGINT>"),
            new Declaration(
                    "LATEST_BY_OFFSET",
                    call -> byOffset(call, Keep.LAST),
                    "The value that arrived last, or the last n. Nulls are skipped unless ignore_nulls is FALSE."
                            + " Only for streams.",
                    "(value T [, ignore_nulls BOOLEAN]) -> T",
                    "(value T, n INTEGER [, ignore_nulls BOOLEAN]) -> ARRAY<T>"),
            new Declaration(
                    "MAX",
                    call -> extreme(call, (a, b) -> Values.compare(b, a)),
                    "The largest value, or null if there is none. It does not take arrays, maps or structs.",
                    "(value T) -> T"),
            new Declaration(
                    "MIN",
                    call -> extreme(call, Values::compare),
                    "The smallest value, or null if there is none. It does not take arrays, maps or structs.",
                    "(value T) -> T"),
            new Declaration(
                    "STDDEV_SAMP",
                    call -> statistic(call.expect(1, 1), Statistic.DEVIATION),
                    "The sample standard deviation. It is null for fewer than two values.",
                    "(number) -> DOUBLE"),
            new Declaration(
                    "STDDEV_SAMPLE",
                    call -> statistic(call.expect(1, 1), Statistic.DEVIATION),
                    "The same as `STDDEV_SAMP`.",
                    "(number) -> DOUBLE"),
            new Declaration(
                    "SUM",
                    call -> ofNumber(call, Sum::new, ExactSums::sum),
                    "The sum, or null if there are no values. A decimal gains ten digits before its point.",
                    "(INTEGER) -> BIGINT",
                    "(number T) -> T"),
            new Declaration(
                    "TOPK",
                    call -> top(call.expect(2, Integer.MAX_VALUE), false),
                    "The k largest values that are not null, in descending order. With other columns, each element"
                            + " is a struct. Only for streams.",
                    "(value T, k INTEGER) -> ARRAY<T>",
                    "(value T, other U, ..., k INTEGER) -> ARRAY<STRUCT<`sort_col` T, `col0` U, ...>>"),
            new Declaration(
                    "TOPKDISTINCT",
                    call -> top(call.expect(2, 2), true),
                    "The k largest distinct values that are not null, in descending order. Only for streams.",
                    "(value T, k INTEGER) -> ARRAY<T>"),
            new Declaration(
                    "VAR_SAMP",
                    call -> statistic(call.expect(1, 1), Statistic.VARIANCE),
                    "The sample variance. It is null for fewer than two values.",
                    "(number) -> DOUBLE"));

    private record Declaration(
            String name, Function<Arguments, Accumulator> factory, String description, List<String> signatures) {
        Declaration(String name, Function<Arguments, Accumulator> factory, String description, String... forms) {
            this(
                    name,
                    factory,
                    description,
                    Stream.of(forms).map(form -> name + form).toList());
        }

        String usage() {
            return signatures.stream().map(form -> form.split(" -> ", 2)[0]).collect(Collectors.joining(" or "));
        }
    }

    private Aggregates() {}

    public static List<Documentation> all() {
        return ALL.stream()
                .map(function ->
                        new Documentation(function.name(), "Aggregates", function.signatures(), function.description()))
                .toList();
    }

    public static boolean exists(String upperName) {
        return find(upperName).isPresent();
    }

    /**
     * @param arguments none for {@code COUNT(*)}
     * @throws SqlException if the arguments do not fit, or the function cannot take a row back
     */
    public static Accumulator create(
            String upperName, List<Operand> arguments, boolean distinct, InputKind source, Settings settings) {
        Declaration declaration =
                find(upperName).orElseThrow(() -> new SqlException(upperName + " is no aggregate function"));
        Arguments call = new Arguments(upperName, declaration.usage(), arguments, source, settings);
        if (distinct) {
            if (!upperName.equals("COUNT")) {
                throw new SqlException("DISTINCT works only in COUNT, not in " + upperName);
            }
            return Multiset.distinctCount(call.expect(1, 1).any(0));
        }
        return declaration.factory().apply(call);
    }

    private static Optional<Declaration> find(String name) {
        return ALL.stream()
                .filter(declaration -> declaration.name().equals(name))
                .findFirst();
    }

    private static Accumulator count(Arguments call) {
        return new Count(
                call.expect(0, 1).count() == 0
                        ? new Input(call.function(), SqlType.BOOLEAN, row -> true)
                        : call.input(0, kind -> true));
    }

    private static Accumulator countDistinct(Arguments call, boolean estimates) {
        Input input = call.expect(1, 1).any(0);
        return call.overTable() ? Multiset.distinctCount(input) : new DistinctHashes(input.canonical(), estimates);
    }

    private static Accumulator ofNumber(
            Arguments call, Function<Input, Accumulator> running, Function<Input, Accumulator> exact) {
        return (call.source() == InputKind.TABLE ? exact : running)
                .apply(call.expect(1, 1).number(0));
    }

    private static Accumulator statistic(Arguments call, Statistic statistic) {
        Input x = call.number(0);
        Input y = call.count() > 1 ? call.number(1) : null;
        return call.source() == InputKind.TABLE ? ExactSums.of(x, y, statistic) : new Moments(x, y, statistic);
    }

    private static Accumulator collect(Arguments call, Keep keep, Setting limit) {
        return new Collect(call.expect(1, 1).any(0), keep, call.limit(limit), false, false);
    }

    private static Accumulator byOffset(Arguments call, Keep keep) {
        int last = call.overStream().expect(1, 3).count() - 1;
        boolean hasFlag =
                last == 2 || (last == 1 && call.operands().get(1).type().is(Kind.BOOLEAN));
        boolean single = last == (hasFlag ? 1 : 0);
        return new Collect(call.any(0), keep, single ? 1 : call.amount(1), !hasFlag || call.flag(last), single);
    }

    private static Accumulator extreme(Arguments call, Comparator<Object> order) {
        Input input = call.expect(1, 1).ordered(0);
        return call.overTable() ? Multiset.first(input, order) : new Extreme(input, order);
    }

    private static Accumulator top(Arguments call, boolean distinct) {
        int last = call.overStream().count() - 1;
        List<Input> others = IntStream.range(1, last).mapToObj(call::any).toList();
        return new Top(call.ordered(0), others, call.amount(last), distinct);
    }
}
