/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import io.sluice.testing.oracle.Data;
import io.sluice.testing.oracle.Queries;
import io.sluice.testing.oracle.Query;
import io.sluice.testing.oracle.Query.Kind;
import io.sluice.testing.oracle.Timing;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a seed selects, apart from the rows.
 *
 * @param startStep the step of the round at which the queries are created
 */
record Scenario(
        long seed,
        Query query,
        Timing timing,
        int rows,
        Arrival arrival,
        Chain chain,
        Map<String, TopicLayout> topics,
        int startStep,
        Set<Trait> traits) {
    enum Arrival {
        HISTORY,
        LIVE,
        BOTH
    }

    /** A query that stands between a topic and the random query. */
    enum Chain {
        NONE(""),
        PARTITION_BY("s"),
        COPIED_TABLE("t"),
        AGGREGATED_TABLE("t");

        final String source;

        Chain(String source) {
            this.source = source;
        }
    }

    enum Trait {
        DISORDER,
        LATE_ROWS,
        KEYLESS_ROWS,
        FUTURE_ROW,
        TIME_COLUMN,
        LIVE_QUERY,
        NO_CACHE,
        PAUSE_FIRST,
        PAUSE_LAST
    }

    /** Every fourth seed has more rows than a consumer returns at once, so that its partitions run apart. */
    static Scenario random(long seed, Random random) {
        int rows = seed % 4 == 0 ? random.nextInt(2_000, 6_000) : random.nextInt(60, 300);
        Arrival arrival = Arrival.values()[random.nextInt(Arrival.values().length)];
        long unit = arrival == Arrival.LIVE ? 20 : Duration.ofDays(4).toSeconds() / (rows + 200) * 1_000;
        OptionalLong grace = random.nextInt(5) == 0 ? OptionalLong.empty() : OptionalLong.of(random.nextInt(8) * unit);
        Timing timing = new Timing(unit, grace, true);
        Query query = new Queries(random, timing).next();
        Chain chain = random.nextInt(3) == 0 ? chain(query.kind(), random) : Chain.NONE;
        Map<String, TopicLayout> topics = new TreeMap<>();
        query.kind().sources().forEach(source -> topics.put(source, TopicLayout.random(random)));
        int startStep = arrival == Arrival.HISTORY ? random.nextInt(3) : 0;
        return new Scenario(
                seed,
                query,
                timing,
                rows,
                arrival,
                chain,
                topics,
                startStep,
                traits(query.kind(), chain, grace.isPresent(), random));
    }

    private static Chain chain(Kind kind, Random random) {
        return switch (kind) {
            case FIXED_WINDOWS, SESSIONS, WINDOWS_OF_STREAMS -> Chain.PARTITION_BY;
            case STREAM_AND_TABLE, WINDOWS_OF_STREAM_AND_TABLE, TABLES ->
                random.nextBoolean() ? Chain.COPIED_TABLE : Chain.AGGREGATED_TABLE;
            default -> Chain.NONE;
        };
    }

    /** Leaves out the input for which no particular result is promised. */
    private static Set<Trait> traits(Kind kind, Chain chain, boolean hasGrace, Random random) {
        boolean toleratesDisorder =
                hasGrace && kind != Kind.OVER && !kind.sources().contains("t");
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        for (Trait trait : Trait.values()) {
            int percent = switch (trait) {
                case DISORDER -> toleratesDisorder ? 50 : 0;
                // Another query may move a late row to a partition in which it is not late.
                case LATE_ROWS -> toleratesDisorder && dependsOnTime(kind) && chain == Chain.NONE ? 60 : 0;
                case FUTURE_ROW -> dependsOnTime(kind) || !kind.sources().contains("t") ? 30 : 0;
                case KEYLESS_ROWS -> 40;
                case TIME_COLUMN, NO_CACHE -> 25;
                case LIVE_QUERY, PAUSE_FIRST, PAUSE_LAST -> 12;
            };
            if (random.nextInt(100) < percent) {
                traits.add(trait);
            }
        }
        return traits;
    }

    static boolean dependsOnTime(Kind kind) {
        return switch (kind) {
            case FIXED_WINDOWS, SESSIONS, OVER, STREAMS, WINDOWS_OF_STREAMS, WINDOWS_OF_STREAM_AND_TABLE -> true;
            default -> false;
        };
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** A record that deletes a row has no columns, so tables keep the time of the record. */
    boolean hasTimeColumn(String source) {
        return has(Trait.TIME_COLUMN) && !Data.isTable(source);
    }

    /** The name of a source and of its topic, or of a result, among those of other seeds. */
    String name(String plain) {
        return plain.toUpperCase(Locale.ROOT) + "_" + Long.toUnsignedString(seed);
    }

    @Override
    public String toString() {
        return "seed %d: %s, %d rows, %s from step %d, chain %s, %s%n%s"
                .formatted(seed, query.kind(), rows, arrival, startStep, chain, traits, topics);
    }
}
