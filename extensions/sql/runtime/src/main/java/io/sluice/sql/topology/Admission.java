/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.Limits.Limit;
import io.sluice.sql.evaluation.Drop;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.plan.Timing;
import io.sluice.sql.source.SourceRow;
import java.time.Instant;

/** Decides whether a record of a source enters a query, and reports it if not. */
final class Admission {
    private final boolean isTable;
    private final boolean refusesFuture;
    private final Environment environment;
    private final long futureMs;

    Admission(Step.Scan scan, Plan plan, Environment environment) {
        this.environment = environment;
        isTable = scan.source().isTable();
        refusesFuture = !isTable && plan.has(Timing::hasWindows);
        futureMs = environment.limits().getLong(Limit.FUTURE_MS);
    }

    long latestTime() {
        return System.currentTimeMillis() + futureMs;
    }

    boolean admits(SourceRow row) {
        Problems problems = environment.problems();
        if (row.failure() != null) {
            boolean inKey = row.failure().inKey();
            problems.unreadable(
                    row.place(),
                    row.failure().reason(),
                    row.record().topic(),
                    inKey,
                    inKey ? row.record().key() : row.record().value());
        } else if (isTable && row.key() == null) {
            problems.dropped(Drop.NO_KEY, 1, row.place(), "The record has no key, and a row of a table needs one");
        } else if (refusesFuture && row.isFuture()) {
            problems.dropped(
                    Drop.FUTURE,
                    1,
                    row.place(),
                    "The time " + Instant.ofEpochMilli(row.time()) + " is too many milliseconds ahead of the clock: "
                            + environment.limits().describe(Limit.FUTURE_MS));
        } else {
            return true;
        }
        return false;
    }
}
