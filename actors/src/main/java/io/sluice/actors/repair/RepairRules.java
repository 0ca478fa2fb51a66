/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The decisions that the safety of a repair rests on. The simulation replaces them with mistakes. */
class RepairRules {
    /** Two logs that have records of one epoch are equal up to where the first of them leaves it. */
    long matchingEnd(List<LogView.EpochEnd> asker, List<LogView.EpochEnd> source) {
        Map<Integer, Long> ends = new HashMap<>();
        source.forEach(epoch -> ends.put(epoch.leaderEpoch(), epoch.endOffset()));
        return asker.stream()
                .mapToLong(epoch -> Math.min(epoch.endOffset(), ends.getOrDefault(epoch.leaderEpoch(), 0L)))
                .max()
                .orElse(0);
    }

    /** Where one log has dropped a tombstone or a marker, the other must not contribute the records that it ended. */
    boolean compactionsFit(RepairRequest.Read read, CompactionMarks source) {
        CompactionMarks asker = read.marks();
        boolean revivesOwn = source.purgedBefore() > read.from()
                && asker.cleanedBefore() < Math.min(source.purgedBefore(), read.to());
        boolean revivesCopied = asker.purgedBefore() > read.to() && source.cleanedBefore() < asker.purgedBefore();
        return !revivesOwn && !revivesCopied;
    }

    /** A source may be damaged without knowing it. */
    VerifiedBatches read(LogView source, long from, long to, int maxBytes) throws IOException {
        return source.readVerified(from, to, maxBytes).requireEpochs(source::epochAt);
    }

    /** Offsets are missing only as far as all sources lack them. */
    long missingEnd(long soFar, long lackedByNext) {
        return Math.min(soFar, lackedByNext);
    }

    /** An operator may know that a broker is gone for good. A source that is there must answer first. */
    boolean preventsGivingUp(RepairAnswer.Unknown source) {
        return source != RepairAnswer.Unknown.AWAY;
    }
}
