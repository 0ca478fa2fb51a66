/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.tier.TierMistake;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** What all parts of a run share: chance, time, the trace, and the counts of what has happened. */
final class World implements InstantSource {
    final SplittableRandom random;
    final Weather weather;
    final TierMistake mistake;
    private final Map<Occurrence, Long> counts;
    private final List<String> trace;
    private long nowMs = 1_000_000;

    /** The faults have ended. */
    boolean peace;

    /** @param trace null if nobody reads it */
    World(long seed, TierMistake mistake, Map<Occurrence, Long> counts, List<String> trace) {
        this.random = new SplittableRandom(seed);
        this.weather = new Weather(random);
        this.mistake = mistake;
        this.counts = counts;
        this.trace = trace;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    /** True for so many of a hundred calls, and never in peace. */
    boolean goesWrong(int percent) {
        return !peace && below(100) < percent;
    }

    void pass(long ms) {
        nowMs += ms;
    }

    @Override
    public long millis() {
        return nowMs;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(nowMs);
    }

    void count(Occurrence occurrence) {
        counts.merge(occurrence, 1L, Long::sum);
    }

    void countIf(boolean happened, Occurrence occurrence) {
        if (happened) {
            count(occurrence);
        }
    }

    void note(Object... words) {
        if (trace != null) {
            trace.add(Arrays.stream(words)
                    .map(String::valueOf)
                    .collect(Collectors.joining(" "))
                    .replaceAll("topics/[^/]*/0/|, directory=[^\\]]*|\\b0+(?=\\d)", ""));
        }
    }
}
