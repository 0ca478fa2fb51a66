/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import io.sluice.log.LogView;
import io.sluice.log.TierMark;

/** Compares the end of a follower's log with the log that it fetches from. */
final class FetchMatch {
    private FetchMatch() {}

    /** How the logs part; null if all that the fetching replica has is in this log too. */
    static ReplicaMessage.Answer mismatch(ReplicaLog log, ReplicaMessage.Fetch fetch) {
        long start = log.startOffset();
        // A new replica copies no history, even if this disk still has it.
        if (fetch.offset() < log.localStartOffset()
                || (fetch.lastEpoch() < 0 && fetch.offset() < log.tier().endOffset())) {
            return restart(log, fetch);
        }
        if (fetch.lastEpoch() < 0) {
            // An empty log starts where everything before is committed and deleted.
            return fetch.offset() <= log.endOffset() ? null : restart(log, fetch);
        }
        int first = log.epochAt(start);
        LogView.EpochEnd end = log.endOfEpoch(fetch.lastEpoch());
        // The copy of a compacted log may begin with a gap, whose epoch it never learns.
        if (first < 0 ? log.epochAt(end.endOffset() - 1) < 0 : fetch.lastEpoch() < first) {
            return restart(log, fetch);
        }
        if (end.leaderEpoch() == fetch.lastEpoch() && fetch.offset() <= end.endOffset()) {
            return null;
        }
        return new ReplicaMessage.Diverging(fetch.epoch(), fetch.number(), end.leaderEpoch(), end.endOffset(), start);
    }

    /** The answer to a fetch that matches. */
    static ReplicaMessage.Records records(Replica replica, ReplicaMessage.Fetch fetch, boolean admitted) {
        return new ReplicaMessage.Records(
                fetch.epoch(),
                fetch.number(),
                fetch.offset(),
                replica.highWatermark(),
                replica.log.startOffset(),
                admitted,
                replica.log.tier().endOffset() > 0 ? replica.log.tier() : TierMark.NONE);
    }

    private static ReplicaMessage.Restart restart(ReplicaLog log, ReplicaMessage.Fetch fetch) {
        // Never the local start: the follower would take it for the log start, and as a leader delete the history.
        long start = log.startOffset();
        return new ReplicaMessage.Restart(
                fetch.epoch(), fetch.number(), start, log.tier().endOffset() > start ? log.tier() : TierMark.NONE);
    }
}
