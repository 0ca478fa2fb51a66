/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Settings;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Query;
import java.util.Set;

/** How the result of a plan depends on the times and the order of its rows. */
public final class Timing {
    /** The default grace period of a window whose result is corrected. */
    static final long GRACE_MS = 86_400_000;

    /** The default grace period of a result that is written once, and waits for so long. */
    static final long FINAL_GRACE_MS = 60_000;

    private static final Set<String> ORDERED_AGGREGATES =
            Set.of("EARLIEST_BY_OFFSET", "LATEST_BY_OFFSET", "COLLECT_LIST", "COLLECT_SET");

    private Timing() {}

    /** Whether one wrong time would close or delete what later rows need. */
    public static boolean hasWindows(Step step) {
        return (step instanceof Step.Aggregate aggregate && aggregate.window().isPresent())
                || (step instanceof Step.Join join && join.within().isPresent())
                || step instanceof Step.Over;
    }

    public static boolean joinsStream(Step step) {
        return step instanceof Step.Join && !step.shape().isTable();
    }

    public static boolean joinsTables(Step step) {
        return step instanceof Step.Join && step.shape().isTable();
    }

    public static boolean usesWatermark(Step step) {
        return joinsStream(step) || (hasWindows(step) && !(step instanceof Step.Over));
    }

    /** Whether it writes results that an older row can't correct later. */
    public static boolean needsOrder(Step step) {
        if (step instanceof Step.Join join) {
            return joinsStream(step) && (join.within().isEmpty() || join.type() != Query.JoinType.INNER);
        } else if (step instanceof Step.Aggregate aggregate) {
            return aggregate.calls().stream()
                    .anyMatch(call ->
                            call.node() instanceof Node.Call named && ORDERED_AGGREGATES.contains(named.function()));
        }
        return step instanceof Step.Over || step instanceof Step.FinalWindows;
    }

    /** Whether its result depends on where the rows that a watermark releases come among the others. */
    public static boolean needsOrderOfDelayedRows(Step step) {
        return needsOrder(step) && step.inputs().stream().anyMatch(input -> delay(input) > 0);
    }

    /** By how much the rows of a step can be older than the watermark, because they have waited for it. */
    public static long delay(Step last) {
        return last.all().stream().mapToLong(Timing::ownDelay).sum();
    }

    private static long ownDelay(Step step) {
        if (step instanceof Step.Join join && join.outerGrace().isPresent()) {
            Query.Within within = join.within().orElseThrow();
            return Math.max(within.before(), within.after()) + join.outerGrace().getAsLong() + 1;
        }
        return step instanceof Step.FinalWindows closing
                ? closing.window().size() + closing.window().grace().orElseThrow() + 1
                : 0;
    }

    /** The most internal topics that a row passes, one after another. */
    public static int hops(Plan plan) {
        return plan.root().all().stream()
                .mapToInt(step -> hops(step, plan.isPartitioned()))
                .sum();
    }

    private static int hops(Step step, boolean partitioned) {
        if (step instanceof Step.Aggregate aggregate) {
            return partitioned || aggregate.input().shape().isTable() ? 1 : 0;
        } else if (step instanceof Step.ForeignKeyJoin) {
            return 2;
        }
        return partitioned && (step instanceof Step.Repartition || step instanceof Step.Over) ? 1 : 0;
    }

    /** Whether it may write only the last of several changes of a row. */
    public static boolean mergesChanges(Plan plan) {
        return plan.root().shape().isTable()
                && plan.hasStore()
                && (plan.has(Step.Aggregate.class::isInstance) || !plan.has(Timing::joinsTables))
                && !plan.has(Step.FinalWindows.class::isInstance)
                && plan.settings().number(Settings.Setting.CACHE_BYTES).orElse(1L) > 0;
    }

    /** Whether it writes rows in time order if it gets them so. */
    public static boolean keepsOrder(Plan plan) {
        return !plan.isPartitioned() && delay(plan.root()) == 0 && hops(plan) == 0 && !mergesChanges(plan);
    }
}
