/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.simulation;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.simulation.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What the consumers have seen during one life of the group. A deposed leader may still deliver, so promises bind only the same or a later leader epoch. */
final class Oracle {
    private record Promise(int leaderEpoch, long offset, int count, Acknowledgement.Type type, long dueMs) {}

    private final List<Promise> promises = new ArrayList<>();
    private final Set<Long> handled = new HashSet<>();

    void delivered(int leaderEpoch, long offset, int count, long nowMs) {
        Violation.unless(count <= Simulation.CONFIG.deliveryLimit(), "offset %d has delivery count %d", offset, count);
        for (Promise promise : promises) {
            if (promise.offset() == offset && promise.leaderEpoch() <= leaderEpoch) {
                Violation.unless(
                        promise.type() == Acknowledgement.Type.RELEASE,
                        "offset %d was accepted or rejected, and is delivered again",
                        offset);
                Violation.unless(count > promise.count(), "the delivery count of offset %d did not rise", offset);
                Violation.unless(nowMs >= promise.dueMs(), "offset %d is delivered before it is due", offset);
            }
        }
    }

    void confirmed(int leaderEpoch, long offset, int count, Acknowledgement.Type type, long dueMs) {
        promises.add(new Promise(leaderEpoch, offset, count, type, dueMs));
    }

    /** A consumer has processed the record, or it is in the dead-letter topic. */
    void handled(long offset) {
        handled.add(offset);
    }

    void finished(long startOffset) {
        for (long offset = 0; offset < startOffset; offset++) {
            Violation.unless(handled.contains(offset), "offset %d is lost", offset);
        }
    }
}
