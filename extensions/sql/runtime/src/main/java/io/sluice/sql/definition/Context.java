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
        return plan(query, query.emit() == Query.Emit.NOTHING ? Purpose.LOOKUP : Purpose.LIVE, OptionalLong.empty());
    }

    Plan plan(Query query, Purpose purpose, OptionalLong idleTimeout) {
        Plan plan = new QueryPlanner(
                        query, purpose, catalog.sourcesByName(), topics, settings(purpose), limits, warnings)
                .plan(idleTimeout);
        if (!new Lineage(catalog).hidingVersions(plan).isEmpty()) {
            warnings.accept("A joined table comes from a query with a cache, which leaves out versions of its rows. "
                    + (purpose == Purpose.LIVE ? "" : "It writes all from now on. ")
                    + "To join with every version, create the table after SET 'cache.max.bytes.buffering' = '0'");
        }
        return plan;
    }

    /** Nodes of an earlier release may run a partitioned plan, and cannot read it with a setting that they do not know. */
    private Settings settings(Purpose purpose) {
        Settings.Setting idle = Settings.Setting.IDLE_MS;
        if (purpose != Purpose.PARTITIONED || settings.get(idle).isEmpty()) {
            return settings;
        }
        warnings.accept("The setting " + idle.key() + " has no effect on a query that an earlier release has planned");
        return settings.without(idle.key());
    }

    boolean asWritten() {
        return settings.get(Settings.Setting.NAMES).equals(Optional.of("as_written"));
    }
}
