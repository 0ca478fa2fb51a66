/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Name;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import java.util.Optional;

/**
 * A query that writes to a stream or table until it is terminated.
 *
 * @param id a query that replaces another keeps its id, and with it its offsets and state
 * @param number never given twice, and fit for the name of a topic
 * @param inserts true for {@code INSERT INTO}, false if the query defines its sink
 * @param reason why it has paused itself
 */
public record PersistentQuery(
        String id,
        long number,
        Origin origin,
        Plan plan,
        Source sink,
        boolean inserts,
        boolean paused,
        Optional<String> reason) {
    PersistentQuery(String id, long number, Origin origin, Plan plan, Source sink, boolean inserts) {
        this(id, number, origin, plan, sink, inserts, false, Optional.empty());
    }

    public PersistentQuery withPaused(boolean value) {
        return new PersistentQuery(id, number, origin, plan, sink, inserts, value, Optional.empty());
    }

    public PersistentQuery withOrigin(Origin value) {
        return new PersistentQuery(id, number, value, plan, sink, inserts, paused, reason);
    }

    public PersistentQuery stopped(String because) {
        return new PersistentQuery(id, number, origin, plan, sink, inserts, true, Optional.of(because));
    }

    /** Whether a replacement with these parts would change nothing. */
    boolean isDefinedBy(Plan other, Source target, Origin sender) {
        return plan.equals(other)
                && sink.equals(target)
                && origin.owner().equals(sender.owner())
                && origin.login().equals(sender.login());
    }

    /** What it is called in its login, and in the names of its group and its internal topics. */
    public String job() {
        return Long.toString(number);
    }

    /** The name is not enough, because a stream may have that of the processing log. */
    public boolean reads(Source other) {
        return plan.sources().stream()
                .anyMatch(source ->
                        source.name().equals(other.name()) && source.topic().equals(other.topic()));
    }

    public boolean writes(Name name) {
        return sink.name().equals(name);
    }
}
