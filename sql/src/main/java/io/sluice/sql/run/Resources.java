/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.Limits;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.state.CacheShares;
import io.sluice.sql.state.StateFolder;
import java.util.concurrent.atomic.LongAdder;

/** What all queries and lookups of a process share. */
public record Resources(Clients clients, StateFolder state, CacheShares caches, Limits limits, Counters rowErrors) {
    /** With the schemas that a user may see. */
    public Formats formats(String login) {
        return new Formats(clients.connection().registry(login), limits);
    }
}
