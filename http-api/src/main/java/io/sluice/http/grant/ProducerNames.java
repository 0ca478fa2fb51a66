/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.security.identity.SubjectId;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the producer names that each subject has written with in the last hour. A partition remembers only so many
 * producers, and one subject must not push out the others. Thread-safe.
 */
final class ProducerNames {
    static final String SETTING = "sluice.grants.subject.producers.max";
    static final long WINDOW_MS = 3_600_000;

    /** Beyond this, the oldest name stops counting early. A refusal would let some subjects lock out all others. */
    static final int REMEMBERED_MAX = 100_000;

    private record Name(SubjectId subject, long producerId) {}

    /** The least recently used comes first. */
    private final Map<Name, Long> lastUsedMs = new LinkedHashMap<>();

    private final Map<SubjectId, Integer> counts = new HashMap<>();
    private final int max;
    private final Counter refused;
    private final InstantSource clock;

    ProducerNames(int max, MeterRegistry meters, InstantSource clock) {
        this.max = max;
        this.refused = meters.counter("sluice.grants.subject.refused", "limit", "producers");
        this.clock = clock;
    }

    /** Throws a 429 problem if the name is new and the subject has no room for it. */
    synchronized void use(SubjectId subject, long producerId) {
        long nowMs = clock.millis();
        forgetOldest(nowMs);
        Name name = new Name(subject, producerId);
        if (lastUsedMs.remove(name) == null) {
            if (counts.getOrDefault(subject, 0) >= max) {
                refused.increment();
                throw Problem.of(
                                ProblemKind.TOO_MANY,
                                "This subject has used " + max + " producer names in the last hour, the most allowed ("
                                        + SETTING + "): continue with one of them, or retry later.")
                        .asException();
            }
            counts.merge(subject, 1, Integer::sum);
        }
        lastUsedMs.put(name, nowMs);
    }

    private void forgetOldest(long nowMs) {
        var names = lastUsedMs.entrySet().iterator();
        while (names.hasNext()) {
            Map.Entry<Name, Long> oldest = names.next();
            if (Math.abs(nowMs - oldest.getValue()) < WINDOW_MS && lastUsedMs.size() <= REMEMBERED_MAX) {
                return;
            }
            counts.compute(oldest.getKey().subject(), (same, count) -> count == 1 ? null : count - 1);
            names.remove();
        }
    }
}
