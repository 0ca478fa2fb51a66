/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import io.sluice.sql.Limits;
import io.sluice.sql.catalog.CatalogTopic;
import io.sluice.sql.lookup.Lookups;
import io.sluice.sql.run.LiveRuns;
import io.sluice.sql.run.PersistentQueries;
import io.sluice.sql.run.Resources;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What statements work with.
 *
 * @param resultBytes those of the rows in all answers that are being made
 * @param parsers few statements are parsed at once, because a parse tree is a hundred times as large as its text
 * @param changed tells the thread that starts and stops queries
 */
public record Services(
        Resources resources,
        CatalogTopic catalog,
        PersistentQueries queries,
        LiveRuns live,
        Lookups lookups,
        AtomicLong resultBytes,
        Semaphore parsers,
        Runnable changed) {
    Limits limits() {
        return resources.limits();
    }
}
