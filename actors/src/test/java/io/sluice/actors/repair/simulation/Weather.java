/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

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
        WORK(600, 1_500),
        APPEND(100, 200),
        MAINTAIN(20, 80),
        RETRY(30, 90),
        SEEK_LEADER(40, 80),
        READ(10, 60),
        START(60, 150),
        HEAL(10, 30),
        CHANGE_BYTE(5, 50),
        LOSE_SEGMENT(0, 25),
        SHORTEN_SEGMENT(0, 25),
        SCRUB(0, 100),
        CAMPAIGN(0, 25),
        DELETE_RECORDS(0, 4),
        DROP(0, 30),
        CUT(0, 12),
        KILL(0, 10),
        KILL_WHILE_WRITING(0, 10),
        KILL_WHILE_REPAIRING(0, 150),
        POWER_LOSS(0, 15),
        STOP_CLEANLY(0, 20),
        WIPE(0, 8);

        private final int least;
        private final int most;

        Event(int least, int most) {
            this.least = least;
            this.most = most;
        }
    }

    private static final Event[] EVENTS = Event.values();

    final int replicas;
    final int steps;
    final boolean compacted;

    /** A fault may destroy the last copy of a batch. */
    final boolean catastrophic;

    final LogConfig config;

    private final int[] weights = new int[EVENTS.length];
    private final int total;

    Weather(SplittableRandom random) {
        replicas = List.of(1, 2, 3, 3, 3, 3, 3, 5).get(random.nextInt(8));
        steps = (80 + random.nextInt(220)) * replicas;
        compacted = random.nextInt(5) == 0;
        catastrophic = replicas == 1 || random.nextInt(4) == 0;
        config = config(200 + random.nextInt(500), random.nextBoolean() ? 1 : 200, compacted);
        for (int i = 0; i < EVENTS.length; i++) {
            Event event = EVENTS[i];
            weights[i] = event.least == 0 && random.nextBoolean() ? 0 : random.nextInt(event.least, event.most + 1);
        }
        total = Arrays.stream(weights).sum();
    }

    private static LogConfig config(int segmentBytes, int indexIntervalBytes, boolean compacted) {
        LogConfig usual = LogConfig.DEFAULTS;
        return new LogConfig(
                segmentBytes,
                usual.segmentMs(),
                indexIntervalBytes,
                -1,
                -1,
                usual.maxMessageBytes(),
                usual.maxRecordBytes(),
                compacted,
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
                TierConfig.NEVER);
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
        return replicas + " replicas" + (compacted ? ", compacted" : "") + (catastrophic ? ", catastrophic" : "");
    }
}
