/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** The settings of a run, and how much of each trouble it has. Every run leaves some out, so that the others can show. */
final class Weather {
    /** What may happen in a step, with the range of its weight. One that starts at 0 is left out of half of the runs. */
    enum Event {
        DELIVER(1_000, 1_000),
        PERSIST(200, 500),
        TRANSFER(200, 900),
        COMPLETE(300, 900),
        APPEND(120, 300),
        MAINTAIN(30, 90),
        RETRY(30, 90),
        SEEK_LEADER(40, 80),
        SPREAD(10, 60),
        READ(20, 60),
        START(40, 120),
        HEAL(10, 30),
        TAKE_EFFECT(1, 40),
        CAMPAIGN(0, 25),
        NEXT_DAY(0, 12),
        GONE(0, 5),
        DELETE_RECORDS(0, 8),
        FREE_DISK(0, 50),
        DROP(0, 30),
        DUPLICATE(0, 60),
        CUT(0, 12),
        KILL(0, 10),
        KILL_WHILE_WRITING(0, 20),
        POWER_LOSS(0, 10),
        STOP_CLEANLY(0, 6),
        WIPE(0, 10),
        WIPE_ALL(0, 3);

        private final int least;
        private final int most;

        Event(int least, int most) {
            this.least = least;
            this.most = most;
        }
    }

    static final int SEGMENT_BYTES_MIN = 240;
    private static final Event[] EVENTS = Event.values();

    final int replicas;
    final int steps;

    /** Damages more replicas than replication can stand. */
    final boolean catastrophic;

    /** Of a hundred requests to the store: how many go wrong, and during how many other things happen. */
    final int failing;

    final int slow;

    /** The step at which the topic becomes tiered; 0 if it is from the start. */
    final int tieredFrom;

    final int pageEntries;
    final int chunkBytes;
    final LogConfig config;
    private final int[] weights = new int[EVENTS.length];
    private final int total;

    Weather(SplittableRandom random) {
        replicas = List.of(1, 1, 2, 3, 3, 3, 3, 5).get(random.nextInt(8));
        steps = (100 + random.nextInt(300)) * Math.min(replicas, 3);
        catastrophic = random.nextInt(replicas < 3 ? 2 : 4) == 0;
        failing = random.nextInt(4) == 0 ? 0 : random.nextInt(40);
        slow = sometimes(random, 50);
        tieredFrom = random.nextInt(6) == 0 ? random.nextInt(steps / 2) : 0;
        pageEntries = 1 + random.nextInt(3);
        chunkBytes = 64 + random.nextInt(200);
        config = config(random);
        for (int i = 0; i < EVENTS.length; i++) {
            Event event = EVENTS[i];
            weights[i] = event.least == 0 ? sometimes(random, event.most) : random.nextInt(event.least, event.most + 1);
        }
        total = Arrays.stream(weights).sum();
    }

    private static LogConfig config(SplittableRandom random) {
        LogConfig usual = LogConfig.DEFAULTS;
        return new LogConfig(
                SEGMENT_BYTES_MIN + random.nextInt(200),
                usual.segmentMs(),
                1,
                random.nextInt(4) == 0 ? 2_000 + random.nextInt(10_000) : -1,
                random.nextInt(4) == 0 ? 300 + random.nextInt(2_000) : -1,
                usual.maxMessageBytes(),
                usual.maxRecordBytes(),
                false,
                true,
                null,
                usual.compressionLevel(),
                false,
                usual.timestampBeforeMaxMs(),
                usual.timestampAfterMaxMs(),
                usual.deleteRetentionMs(),
                0,
                usual.maxCompactionLagMs(),
                usual.minCleanableDirtyRatio(),
                usual.flushMessages(),
                usual.flushMs(),
                1,
                new TierConfig(
                        1,
                        true,
                        false,
                        random.nextBoolean() ? -1 : random.nextInt(2_000),
                        random.nextInt(3) == 0 ? -1 : sometimes(random, 600),
                        500 + random.nextInt(5_000)));
    }

    private static int sometimes(SplittableRandom random, int most) {
        return random.nextBoolean() ? 0 : random.nextInt(most + 1);
    }

    Event next(SplittableRandom random) {
        int i = 0;
        for (int drawn = random.nextInt(total); drawn >= weights[i]; i++) {
            drawn -= weights[i];
        }
        return EVENTS[i];
    }

    @Override
    public String toString() {
        return replicas + " replicas" + (catastrophic ? ", catastrophic" : "") + ", tiered from step " + tieredFrom
                + ", pages of " + pageEntries + ", " + config;
    }
}
