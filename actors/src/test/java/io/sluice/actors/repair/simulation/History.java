/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.simulation.Violation;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.EndMarker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Every batch that was ever written, which of them are committed, and which the faults have left no copy of. */
final class History {
    /** The offset, length and epoch of a batch come before it, and no CRC covers them. */
    static final int MAGIC_AT = 16;

    /** A batch, compared by identity. */
    static final class Written {
        final Batch batch;

        /** Negative unless the topic is compacted. */
        final int key;

        /** In the log of its leader; null if that had deleted it. */
        final Written before;

        boolean destroyed;

        Written(Batch batch, int key, Written before) {
            this.before = before;
            this.batch = batch;
            this.key = key;
        }

        @Override
        public String toString() {
            EndMarker marker = EndMarker.read(batch);
            return describe(batch) + " key " + key + " producer " + batch.producerId()
                    + (marker == null ? "" : " " + marker);
        }
    }

    private record Place(int epoch, long offset) {}

    private final Map<Place, Written> written = new HashMap<>();

    /** By offset. */
    private final List<Written> committed = new ArrayList<>();

    /** Everything below may be deleted. */
    long start;

    long end() {
        return committed.size();
    }

    Written wrote(Batch batch, int key, LogView leader) {
        Written one = new Written(batch, key, endingAt(leader, batch.baseOffset()));
        for (long offset = batch.baseOffset(); offset <= batch.lastOffset(); offset++) {
            written.put(new Place(batch.leaderEpoch(), offset), one);
        }
        return one;
    }

    /** Null unless a leader has written these very bytes. */
    Written find(Batch batch) {
        Written one = written.get(new Place(batch.leaderEpoch(), batch.baseOffset()));
        return one != null && one.batch.bytes().equals(batch.bytes()) ? one : null;
    }

    private Written endingAt(LogView log, long end) {
        return written.get(new Place(log.epochAt(end - 1), end - 1));
    }

    /** It goes backwards, because a log does not know the epochs inside a gap that it has copied. */
    void commit(LogView leader) {
        int known = committed.size();
        Written one = endingAt(leader, leader.highWatermark());
        for (long offset = leader.highWatermark() - 1; offset >= known; offset--) {
            Violation.unless(one != null, "offset %d is committed in an epoch that never wrote it", offset);
            committed.add(known, one);
            one = offset == one.batch.baseOffset() ? one.before : one;
        }
    }

    boolean isCommitted(Written one) {
        return one.batch.baseOffset() < end() && at(one.batch.baseOffset()).equals(one);
    }

    Written at(long offset) {
        return committed.get((int) offset);
    }

    /** Only a destroyed batch, or one whose key has a later value, may be missing. */
    void requireDispensable(long from, long to, Object where) {
        for (long offset = Math.max(from, start); offset < Math.min(to, end()); offset++) {
            Written one = at(offset);
            boolean replaced =
                    one.key >= 0 && committed.stream().skip(offset + 1).anyMatch(later -> later.key == one.key);
            Violation.unless(one.destroyed || replaced, "skipped: %s lacks %s", where, one);
        }
    }

    /** Compaction and giving up write batches without data. */
    static boolean isSubstitute(Batch batch) {
        return batch.isCrcValid() && (batch.recordCount() == 0 || (batch.isControl() && batch.maxTimestampMs() < 0));
    }

    /** Readers do not use the epoch. */
    void requireCommitted(Batch batch, Object where) {
        if (isSubstitute(batch)) {
            requireDispensable(batch.baseOffset(), batch.lastOffset() + 1, where);
        } else {
            long offset = batch.baseOffset();
            Batch expected = offset >= 0 && offset < end() ? at(offset).batch : null;
            Violation.unless(
                    expected != null
                            && expected.baseOffset() == offset
                            && expected.bytes()
                                    .position(MAGIC_AT)
                                    .equals(batch.bytes().position(MAGIC_AT)),
                    "wrong batch: %s delivers %s",
                    where,
                    describe(batch));
        }
    }

    /** Giving up may abort a committed transaction, but never shows an aborted one. */
    void requireOutcome(Batch batch, boolean visible, Object where) {
        boolean commits = committed.stream()
                .skip(batch.lastOffset())
                .map(one -> one.batch)
                .filter(later -> later.isControl() && later.producerId() == batch.producerId())
                .findFirst()
                .map(marker -> EndMarker.read(marker).commit())
                .orElse(false);
        Violation.unless(
                visible == commits || (!visible && hasLosses()),
                "wrong outcome: %s %s %s",
                where,
                visible ? "shows" : "hides",
                describe(batch));
    }

    /** A replica knows its producers as if it had never been damaged. */
    void requireProducers(List<PartitionHandle.ProducerInfo> known, Object where) {
        if (start == 0 && !hasLosses()) {
            Map<Long, Integer> expected = new TreeMap<>();
            committed.stream()
                    .map(one -> one.batch)
                    .filter(batch -> batch.baseSequence() >= 0)
                    .forEach(batch -> expected.put(batch.producerId(), batch.baseSequence() + batch.recordCount() - 1));
            known.forEach(producer -> expected.remove(producer.producerId(), producer.lastSequence()));
            Violation.unless(expected.isEmpty(), "forgotten producer: %s does not know %s", where, expected);
        }
    }

    private boolean hasLosses() {
        return committed.stream().anyMatch(one -> one.destroyed);
    }

    static String describe(Batch batch) {
        return batch.baseOffset() + ".." + batch.lastOffset() + "/e" + batch.leaderEpoch();
    }
}
