/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Name;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;

/**
 * A query that writes to a stream or table until it is terminated.
 *
 * @param id never given twice. A query that replaces another keeps its id, and with it its offsets and state
 * @param number unique too, and fit for the name of a topic
 * @param inserts true for {@code INSERT INTO}, false if the query defines its sink
 */
public record PersistentQuery(
        String id, long number, Origin origin, Plan plan, Source sink, boolean inserts, boolean paused) {
    public PersistentQuery withPaused(boolean value) {
        return new PersistentQuery(id, number, origin, plan, sink, inserts, value);
    }

    public boolean reads(Name name) {
        return plan.sources().stream().anyMatch(source -> source.name().equals(name));
    }

    public boolean writes(Name name) {
        return sink.name().equals(name);
    }
}
