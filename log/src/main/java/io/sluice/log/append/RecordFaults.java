/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.append;

import io.sluice.log.AppendResult.RecordError;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.RecordScan;
import io.sluice.log.batch.RecordValidator;
import io.sluice.log.batch.RecordView;
import java.util.ArrayList;
import java.util.List;

/**
 * Names each record for which a batch is refused: a producer then knows which ones to leave out (KIP-467). Without a validator, it is asked
 * only once a fault is known, in another walk through the batch.
 */
final class RecordFaults implements RecordScan.Visitor {
    /** Records named in one answer; the message counts the others too. */
    static final int NAMED_MAX = 10_000;

    private final LogConfig config;
    private final boolean keysNeeded;
    private final boolean timesChecked;
    private final long nowMs;
    private final RecordValidator validator;
    private final List<RecordError> named = new ArrayList<>();
    private int faults;
    private boolean outOfTime;

    /** @param validator may be null */
    RecordFaults(LogConfig config, boolean keysNeeded, boolean timesChecked, long nowMs, RecordValidator validator) {
        this.config = config;
        this.keysNeeded = keysNeeded;
        this.timesChecked = timesChecked;
        this.nowMs = nowMs;
        this.validator = validator;
    }

    /** Whether a timestamp is further from the broker's time than the topic allows; no timestamp is not. */
    static boolean isOutOfTime(long timestampMs, LogConfig config, long nowMs) {
        return timestampMs != BatchHeader.NO_TIMESTAMP
                && (timestampMs - nowMs > config.timestampAfterMaxMs()
                        || nowMs - timestampMs > config.timestampBeforeMaxMs());
    }

    @Override
    public void record(int index, boolean hasKey, long timestampMs, RecordView record) {
        boolean keyless = keysNeeded && !hasKey;
        boolean late = !keyless && timesChecked && isOutOfTime(timestampMs, config, nowMs);
        String problem = null;
        if (keyless) {
            problem = "the topic is compacted, so every record needs a key";
        } else if (!late && validator != null) {
            problem = validator.problem(record);
        }
        if (problem != null || late) {
            faults++;
            outOfTime |= late;
            if (named.size() < NAMED_MAX) {
                named.add(new RecordError(index, late ? outOfTime(timestampMs) : problem));
            }
        }
    }

    private String outOfTime(long timestampMs) {
        boolean after = timestampMs > nowMs;
        String side = after ? "after" : "before";
        return "timestamp " + timestampMs + " is more than "
                + (after ? config.timestampAfterMaxMs() : config.timestampBeforeMaxMs()) + " ms " + side
                + " the broker's time " + nowMs + " (message.timestamp." + side + ".max.ms)";
    }

    boolean any() {
        return faults > 0;
    }

    /** @param records all of the batch */
    Rejected rejected(int records) {
        RecordError first = named.get(0);
        return new Rejected(
                outOfTime ? ErrorCode.INVALID_TIMESTAMP : ErrorCode.INVALID_RECORD,
                faults + " of " + records + " records are invalid; record " + first.index() + ": " + first.message(),
                named);
    }
}
