/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Name;
import io.sluice.sql.Settings;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a query computes, with the settings under which it was planned.
 *
 * @param merged false in the plans that earlier releases have stored, and in their replacements
 */
public record Plan(Step root, List<Output> outputs, Settings settings, boolean merged) {
    /** Whether it has state in a task for each partition. Every other plan runs as one task, which merges its sources. */
    public boolean isPartitioned() {
        return !merged && hasStore();
    }

    /** A table without a store may have had one before its last replacement, and its changelog is still there. */
    public Purpose purposeOfReplacement() {
        return !merged && (hasStore() || root.shape().isTable()) ? Purpose.PARTITIONED : Purpose.PERSISTENT;
    }

    /** Whether the rows of an aggregate or of {@code OVER} first pass an internal topic. */
    public boolean repartitions(Step step) {
        if (step instanceof Step.Aggregate aggregate) {
            return merged ? aggregate.input().shape().isTable() : aggregate.repartition();
        }
        return !merged && step instanceof Step.Over over && over.repartition();
    }

    public boolean hasStore() {
        return has(Plan::hasStore);
    }

    private static boolean hasStore(Step step) {
        return step.inputs().size() > 1
                || step instanceof Step.Over
                || (step instanceof Step.Unary && step.shape().isTable());
    }

    /** Whether no state is divided by the partitions of a source. */
    public boolean survivesMorePartitions() {
        return merged || movesBeforeStoring(root);
    }

    private static boolean movesBeforeStoring(Step step) {
        boolean moves = step instanceof Step.Repartition
                || (step instanceof Step.Over over && over.repartition())
                || (step instanceof Step.Aggregate aggregate
                        && aggregate.repartition()
                        && !aggregate.input().shape().isTable());
        return step.inputs().stream()
                .allMatch(input -> movesBeforeStoring(input)
                        && (moves
                                || !hasStore(step)
                                || input.all().stream()
                                        .anyMatch(before -> hasStore(before) || before instanceof Step.Repartition)));
    }

    /** A query has at most one. */
    public Optional<Step.Aggregate> aggregate() {
        return root.all().stream()
                .filter(Step.Aggregate.class::isInstance)
                .map(Step.Aggregate.class::cast)
                .findFirst();
    }

    public boolean has(Predicate<Step> test) {
        return root.all().stream().anyMatch(test);
    }

    public List<Field> columns() {
        return outputs.stream().map(Output::field).toList();
    }

    /** Casts each value column that widens to the one of its name, and each number that is meant as a decimal. */
    public Plan widenedTo(List<Field> targets) {
        return new Plan(
                root, outputs.stream().map(output -> widened(output, targets)).toList(), settings, merged);
    }

    private static Output widened(Output output, List<Field> targets) {
        int index = Field.indexOf(targets, output.field().name());
        if (index < 0 || output.keyPart().isPresent()) {
            return output;
        }
        SqlType from = output.field().type();
        SqlType to = targets.get(index).type();
        // The digit that rounding adds is rarely needed, and scripts for ksqlDB have no room for it.
        boolean fits = Coercion.widens(from, to)
                || (from.is(Kind.DECIMAL)
                        && to.is(Kind.DECIMAL)
                        && from.scale() <= to.scale()
                        && isRounded(output.expression()))
                || (to.is(Kind.DECIMAL)
                        && output.expression().node() instanceof Node.Literal literal
                        && literal.value() instanceof Number number
                        && Coercion.widens(Decimals.typeOf(Decimals.of(number).stripTrailingZeros()), to));
        return fits && !from.equals(to)
                ? new Output(
                        targets.get(index),
                        new Expression(
                                new Node.Cast(to),
                                List.of(output.expression()),
                                output.expression().position()),
                        output.keyPart())
                : output;
    }

    private static boolean isRounded(Expression expression) {
        return expression.parts().stream()
                .anyMatch(part -> part.node() instanceof Node.Call call
                        && Set.of("CEIL", "FLOOR", "ROUND").contains(call.function()));
    }

    /** In the order of {@code FROM}. */
    public List<Source> sources() {
        return root.all().stream()
                .filter(Step.Scan.class::isInstance)
                .map(step -> ((Step.Scan) step).source())
                .toList();
    }

    /** The columns that some expression reads. */
    public Set<Name> columnsRead() {
        return Stream.concat(
                        root.all().stream().flatMap(step -> step.expressions().stream()),
                        outputs.stream().map(Output::expression))
                .flatMap(expression -> expression.columns().stream())
                .collect(Collectors.toSet());
    }
}
