/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogView;
import io.sluice.log.epoch.LeaderEpochHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongToIntFunction;

/** Lists the leader epochs that have written a log from an offset on, newest first. */
final class Epochs {
    private Epochs() {}

    static List<LogView.EpochEnd> of(LogView log, long from) {
        return list(from, log.logEndOffset(), log::epochAt, log::endOfEpoch);
    }

    static List<LogView.EpochEnd> of(LeaderEpochHistory history, long from, long logEnd) {
        return list(from, logEnd, history::epochAt, epoch -> history.endOfEpoch(epoch, logEnd));
    }

    private static List<LogView.EpochEnd> list(
            long from, long logEnd, LongToIntFunction epochAt, IntFunction<LogView.EpochEnd> endOf) {
        List<LogView.EpochEnd> epochs = new ArrayList<>();
        long end = logEnd;
        while (end > from && epochAt.applyAsInt(end - 1) >= 0) {
            int epoch = epochAt.applyAsInt(end - 1);
            epochs.add(new LogView.EpochEnd(epoch, end));
            end = endOf.apply(epoch - 1).endOffset();
        }
        return epochs;
    }
}
