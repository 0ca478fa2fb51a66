/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.Limits;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.input.DeletedRecords;
import io.sluice.sql.input.Job;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.state.CacheShares;
import io.sluice.sql.state.StateFolder;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** What all queries and lookups of a process share. */
public record Resources(
        Clients clients,
        StateFolder state,
        CacheShares caches,
        Limits limits,
        Counters rowErrors,
        Supplier<Catalog> catalog,
        Executor threads) {
    Job job(String name, String login, Plan plan, boolean isLive) {
        return new Job(
                name,
                login,
                plan,
                isLive,
                isLive ? DeletedRecords.SKIP : DeletedRecords.STOP,
                limits,
                clients,
                catalog,
                threads);
    }

    /** With the schemas that a user may see. */
    public Formats formats(String login) {
        return new Formats(clients.connection().registry(login), limits);
    }
}
