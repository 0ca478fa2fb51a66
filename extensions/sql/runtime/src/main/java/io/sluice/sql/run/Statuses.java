/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Deadline;
import io.sluice.sql.catalog.CatalogTopic;
import io.sluice.sql.catalog.Entries;
import io.sluice.sql.catalog.QueryStatus;
import io.sluice.sql.definition.PersistentQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Exchanges the status of queries with the other processes, through the catalog's topic. One thread publishes, and any may ask. */
final class Statuses {
    /** A reason may contain a figure that changes all the time. */
    private static final Duration REWORDING_INTERVAL = Duration.ofMinutes(1);

    private final String self;
    private final CatalogTopic catalog;
    private Deadline nextRewording = Deadline.after(Duration.ZERO);

    Statuses(String self, CatalogTopic catalog) {
        this.self = self;
        this.catalog = catalog;
    }

    /** Withdraws what this process has published about any other query. */
    void publish(List<Run> runs) {
        Map<String, QueryStatus> stored = new HashMap<>(catalog.known().statuses());
        boolean mayReword = nextRewording.hasPassed();
        for (Run run : runs) {
            Status status = run.status();
            QueryStatus now = new QueryStatus(self, version(run.query()), status.state(), status.reason());
            QueryStatus old = stored.remove(run.query().job());
            if (old == null || !withoutWords(old).equals(withoutWords(now))) {
                catalog.note(Entries.STATUS + run.query().job(), now);
            } else if (mayReword && !old.equals(now)) {
                nextRewording = Deadline.after(REWORDING_INTERVAL);
                catalog.note(Entries.STATUS + run.query().job(), now);
            }
        }
        stored.forEach((job, old) -> {
            if (old.member().equals(self)) {
                catalog.note(Entries.STATUS + job, null);
            }
        });
    }

    Status of(PersistentQuery query, String publisher) {
        return Optional.ofNullable(catalog.known().statuses().get(query.job()))
                .filter(told -> told.member().equals(publisher) && told.statement() == version(query))
                .map(told -> new Status(told.state(), told.reason()))
                .orElse(Status.STARTING);
    }

    private static int version(PersistentQuery query) {
        return query.origin().text().hashCode();
    }

    private static QueryStatus withoutWords(QueryStatus status) {
        return new QueryStatus(
                status.member(),
                status.statement(),
                status.state(),
                status.reason().map(words -> ""));
    }
}
