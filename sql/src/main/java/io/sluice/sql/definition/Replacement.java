/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ColumnDefinition.Role;
import java.util.List;

/** What {@code CREATE OR REPLACE} may change: nothing that the stored records and the state depend on. */
final class Replacement {
    private Replacement() {}

    static void check(Source old, Source next) {
        require(old.isTable() == next.isTable(), "a stream into a table, or a table into a stream");
        require(old.topic().equals(next.topic()), "the topic");
        require(
                old.fields(Role.KEY).equals(next.fields(Role.KEY))
                        && old.window().equals(next.window()),
                "the key or its windows");
        require(
                old.key().equals(next.key())
                        && old.value()
                                .option(Encoding.DELIMITER)
                                .equals(next.value().option(Encoding.DELIMITER))
                        && old.value().format() == next.value().format()
                        && old.value().bare() == next.value().bare()
                        && old.asWritten() == next.asWritten(),
                "the formats");
        require(old.eventTime().equals(next.eventTime()), "the TIMESTAMP");
        require(startsWith(next.columns(), old.columns()), "the columns, except by adding some at the end");
    }

    static void check(Plan old, Plan next) {
        List<Step> before = keyed(old);
        List<Step> after = keyed(next);
        require(
                before.stream()
                        .map(Replacement::essence)
                        .toList()
                        .equals(after.stream().map(Replacement::essence).toList()),
                "the sources, the joins, the key, the grouping, the windows or OVER");
        for (int i = 0; i < before.size(); i++) {
            if (before.get(i) instanceof Step.Aggregate aggregate) {
                require(
                        startsWith(((Step.Aggregate) after.get(i)).calls(), aggregate.calls()),
                        "the aggregates, except by adding some at the end");
                require(
                        !aggregate.input().shape().isTable() || aggregate.equals(after.get(i)),
                        "WHERE or the aggregates over a table, because a row that is taken back must be the one that was added");
            }
            for (int input = 0;
                    input < before.get(i).inputs().size() && !(before.get(i) instanceof Step.Rekey);
                    input++) {
                require(
                        startsWith(
                                after.get(i).inputs().get(input).shape().types(),
                                before.get(i).inputs().get(input).shape().types()),
                        "the rows in its state, which would happen because a source in the join has new columns");
            }
        }
    }

    private static List<Step> keyed(Plan plan) {
        return plan.root().all().stream()
                .filter(step -> !(step instanceof Step.Filter || step instanceof Step.Explode))
                .toList();
    }

    /** What must stay equal in a step. */
    private static List<Object> essence(Step step) {
        if (step instanceof Step.Scan scan) {
            return List.of(scan.source().name(), scan.source().topic());
        } else if (step instanceof Step.Join join) {
            return List.of(join.type(), join.within());
        } else if (step instanceof Step.ForeignKeyJoin join) {
            return List.of(join.type(), join.expressions(), join.leftPartitioning(), join.rightPartitioning());
        } else if (step instanceof Step.Aggregate aggregate) {
            return List.of(aggregate.groups(), aggregate.window(), aggregate.repartition());
        } else if (step instanceof Step.Over over) {
            return List.of(over.keys(), over.calls(), over.time(), over.frame(), over.repartition());
        } else if (step instanceof Step.Repartition repartition) {
            return List.of(repartition.name(), repartition.partitioning());
        }
        return List.of(step.getClass(), step.expressions());
    }

    private static boolean startsWith(List<?> whole, List<?> start) {
        return whole.size() >= start.size() && whole.subList(0, start.size()).equals(start);
    }

    private static void require(boolean unchanged, String what) {
        if (!unchanged) {
            throw new SqlException(
                    "A replacement cannot change " + what + ". Drop it and create it again, or choose a new name");
        }
    }
}
