/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.state;

import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.core.Progress;
import io.sluice.actors.share.core.StateRange;
import java.util.ArrayList;
import java.util.List;

/** The state of one share partition in a shard. It creates the events that store it. */
final class StoredState {
    private static final int OVERHEAD_BYTES = 400;

    final StateEvent.Origin origin;
    final Progress progress = new Progress();
    private final ShareKey key;
    private int leaderEpoch = -1;
    private int snapshotEpoch = -1;
    private int updates;

    StoredState(ShareKey key, StateEvent.Origin origin) {
        this.key = key;
        this.origin = origin;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    long memoryBytes() {
        return OVERHEAD_BYTES + key.group().length() + progress.memoryBytes();
    }

    void replay(StateEvent.Content content) {
        snapshotEpoch = content.snapshotEpoch();
        merge(content.leaderEpoch(), content.startOffset(), content.ranges());
    }

    void merge(int newLeaderEpoch, long startOffset, List<StateRange> ranges) {
        leaderEpoch = Math.max(leaderEpoch, newLeaderEpoch);
        progress.merge(startOffset, ranges);
    }

    /** A large state gets fewer snapshots, so that they never cost much more than the updates between them. */
    boolean needsSnapshot(int updatesPerSnapshot) {
        return updates >= Math.max(updatesPerSnapshot, progress.rangeCount());
    }

    StateEvent snapshot(long nowMs) {
        snapshotEpoch++;
        updates = 0;
        return new StateEvent.Snapshot(key, origin, nowMs, content(progress.ranges(0, Integer.MAX_VALUE)));
    }

    StateEvent update(List<StateRange> merged) {
        updates++;
        List<StateRange> needed = new ArrayList<>(merged);
        needed.removeIf(range -> range.last() < progress.startOffset() && range.redrives() == 0);
        return new StateEvent.Update(key, content(needed));
    }

    private StateEvent.Content content(List<StateRange> ranges) {
        int finished = (int) Math.min(Integer.MAX_VALUE, progress.finished());
        return new StateEvent.Content(snapshotEpoch, leaderEpoch, progress.startOffset(), finished, ranges);
    }
}
