/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.syntax.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes a plan to people: one line for each step, the last step first, and its inputs indented below it. */
final class Explanation {
    private Explanation() {}

    static List<String> lines(Plan plan) {
        List<String> lines = new ArrayList<>(List.of("select "
                + plan.outputs().stream()
                        .map(output -> output.field().name().text() + " "
                                + output.field().type())
                        .collect(Collectors.joining(", "))));
        add(plan.root(), plan, "  ", lines);
        return lines;
    }

    private static void add(Step step, Plan plan, String indent, List<String> lines) {
        lines.add(indent + (plan.repartitions(step) ? "repartition, and " : "") + describe(step));
        step.inputs().forEach(input -> add(input, plan, indent + "  ", lines));
    }

    private static String describe(Step step) {
        if (step instanceof Step.Scan scan) {
            return "read the " + scan.source().kind() + " " + scan.source().name() + " from the topic "
                    + scan.source().topic();
        } else if (step instanceof Step.Repartition repartition) {
            return "repartition into " + repartition.partitioning().count() + " partitions";
        } else if (step instanceof Step.Join join) {
            return lower(join.type()) + " join"
                    + join.within()
                            .map(within -> " within (" + within.before() + " ms, " + within.after() + " ms)")
                            .orElse("");
        } else if (step instanceof Step.ForeignKeyJoin join) {
            return lower(join.type()) + " join on the foreign key " + list(join.expressions());
        } else if (step instanceof Step.Aggregate aggregate) {
            return "aggregate " + list(aggregate.calls())
                    + " by " + list(aggregate.groups())
                    + aggregate
                            .window()
                            .map(window -> " in " + lower(window.type()) + " windows of " + window.size() + " ms")
                            .orElse("");
        } else if (step instanceof Step.Over over) {
            return "compute " + list(over.calls()) + " over earlier rows";
        } else if (step instanceof Step.FinalWindows) {
            return "hold each window until it is closed";
        }
        return (step instanceof Step.Filter ? "filter " : step instanceof Step.Rekey ? "key by " : "explode ")
                + list(step.expressions());
    }

    private static String list(List<Expression> expressions) {
        return expressions.stream().map(Expression::brief).collect(Collectors.joining(", "));
    }

    static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
