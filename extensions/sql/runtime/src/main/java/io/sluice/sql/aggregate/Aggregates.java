/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.Settings;
import io.sluice.sql.Settings.Setting;
import io.sluice.sql.SqlException;
import io.sluice.sql.aggregate.Collect.Keep;
import io.sluice.sql.aggregate.Moments.Sums;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Declares each aggregate function once, for the type check and the manual. */
public final class Aggregates {
    private static final List<Declaration> ALL = List.of(
            new Declaration(
                    "AVG",
                    call -> new Average(call.expect(1, 1).number(0)),
                    "The mean of the values that are not null, or 0 if there are none.",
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
                    call -> new Moments(call.expect(2, 2).number(0), call.number(1), Sums::correlation),
                    "Pearson's correlation coefficient of the rows in which neither number is null. It is NaN if"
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
                    Aggregates::countDistinct,
                    "The number of distinct values that are not null. For a stream it is exact below 2,500, and an"
                            + " estimate with a standard error of 2 % from there on. For a table it is exact.",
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
                    "How often each value occurs. It counts the first 1,000 distinct values, and no nulls.",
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
                    call -> new Moments(call.expect(1, 1).number(0), null, Sums::variance),
                    "The sample variance, in spite of its name, as in ksqlDB. It is 0 for fewer than two values.",
                    "(number) -> DOUBLE"),
            new Declaration(
                    "STDDEV_SAMPLE",
                    call -> new Moments(call.expect(1, 1).number(0), null, Sums::deviation),
                    "The sample standard deviation. It is 0 for fewer than two values.",
                    "(number) -> DOUBLE"),
            new Declaration(
                    "SUM",
                    call -> new Sum(call.expect(1, 1).number(0)),
                    "The sum, or 0 if there are no values. Integers wrap around, and a decimal sum that does not"
                            + " fit its type is null. Cast the argument to a wider type to avoid both.",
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
                    "(value T, k INTEGER) -> ARRAY<T>"));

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
     * @param overTable whether rows will be taken back
     * @throws SqlException if the arguments do not fit, or the function cannot take a row back
     */
    public static Accumulator create(
            String upperName,
            List<Operand> arguments,
            boolean distinct,
            boolean overTable,
            Settings settings,
            Consumer<String> warnings) {
        Declaration declaration =
                find(upperName).orElseThrow(() -> new SqlException(upperName + " is no aggregate function"));
        Arguments call = new Arguments(upperName, declaration.usage(), arguments, overTable, settings);
        if (distinct) {
            if (!upperName.equals("COUNT")) {
                throw new SqlException("DISTINCT works only in COUNT, not in " + upperName);
            }
            return Multiset.distinctCount(call.expect(1, 1).any(0));
        }
        if (upperName.equals("STDDEV_SAMP")) {
            warnings.accept(
                    "STDDEV_SAMP returns the variance, as in ksqlDB. Use STDDEV_SAMPLE for the standard deviation");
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

    private static Accumulator countDistinct(Arguments call) {
        Input input = call.expect(1, 1).any(0);
        return call.overTable() ? Multiset.distinctCount(input) : new DistinctEstimate(input);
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
