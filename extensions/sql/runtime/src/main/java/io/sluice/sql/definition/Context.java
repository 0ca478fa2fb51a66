/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Limits;
import io.sluice.sql.Settings;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Purpose;
import io.sluice.sql.plan.QueryPlanner;
import io.sluice.sql.plan.Topics;
import io.sluice.sql.syntax.Query;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** What a statement is planned against. */
public record Context(
        Catalog catalog, Settings settings, Topics topics, Formats formats, Limits limits, Consumer<String> warnings) {
    /** Plans a {@code SELECT} that is no part of a definition. */
    public Plan plan(Query query) {
        return plan(
                query,
                query.emit() == Query.Emit.NOTHING ? Purpose.LOOKUP : Purpose.LIVE,
                OptionalLong.empty(),
                Optional.empty());
    }

    Plan plan(Query query, Purpose purpose, OptionalLong idleTimeout, Optional<Plan> replaced) {
        Plan plan = new QueryPlanner(query, purpose, catalog.sourcesByName(), topics, settings, limits, warnings)
                .plan(idleTimeout, replaced);
        if (!new Lineage(catalog).hidingVersions(plan).isEmpty()) {
            warnings.accept("A joined table comes from a query with a cache, which leaves out versions of its rows. "
                    + (purpose == Purpose.LIVE ? "" : "It writes all from now on. ")
                    + "To join with every version, create the table after SET 'cache.max.bytes.buffering' = '0'");
        }
        return plan;
    }

    boolean asWritten() {
        return settings.get(Settings.Setting.NAMES).equals(Optional.of("as_written"));
    }
}
