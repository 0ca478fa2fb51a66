/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.simulation.Violation;
import io.sluice.log.AbortedBatches;
import io.sluice.log.LogConfig;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.EndMarker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Every batch that was ever written, and which of them are committed. Logs and objects are compared with it. */
final class History {
    /** A batch. An epoch has one leader, so the epoch and an offset identify it. */
    record Written(Batch batch, EndMarker marker) {
        @Override
        public String toString() {
            return batch.baseOffset() + ".." + batch.lastOffset() + " of epoch " + batch.leaderEpoch()
                    + " and producer " + batch.producerId();
        }
    }

    private final World world;

    /** By offset, the batches of all epochs. */
    private final List<List<Written>> written = new ArrayList<>();

    /** By offset. Null where an unclean leader had deleted its records, so that nobody knows which they were. */
    private final List<Written> committed = new ArrayList<>();

    /** They have lost committed batches in an unclean election, so their transactions and sequences promise nothing. */
    private final Set<Long> harmed = new HashSet<>();

    private long committedMax;
    private int newestEpoch = -1;
    private int uncleanEpoch = -1;
    private long deletableBelow;
    private long deletedBelow;

    History(World world) {
        this.world = world;
    }

    long end() {
        return committed.size();
    }

    /** The newest epoch that has committed. */
    int newestEpoch() {
        return newestEpoch;
    }

    Written wrote(Batch batch) {
        Written one = new Written(batch, batch.isControl() ? EndMarker.read(batch) : null);
        for (long offset = batch.baseOffset(); offset <= batch.lastOffset(); offset++) {
            while (written.size() <= offset) {
                written.add(new ArrayList<>(2));
            }
            written.get((int) offset).add(one);
        }
        return one;
    }

    /** The batch that a log has at an offset, if its history of epochs is right. */
    Written at(LogView log, long offset) {
        int epoch = log.epochAt(offset);
        for (Written one : offset < written.size() ? written.get((int) offset) : List.<Written>of()) {
            if (one.batch().leaderEpoch() == epoch) {
                return one;
            }
        }
        throw new Violation("a log has offset " + offset + " in epoch " + epoch + ", which never wrote it");
    }

    private Written committedAt(long offset) {
        return offset < end() ? committed.get((int) offset) : null;
    }

    /** Whether a replica of this epoch knows of all losses. */
    boolean isCurrent(int epoch) {
        return epoch >= uncleanEpoch;
    }

    void committed(LogView leader, int epoch) {
        if (isCurrent(epoch)) {
            newestEpoch = Math.max(newestEpoch, epoch);
            for (long offset = end(); offset < leader.highWatermark(); offset++) {
                Written one = offset < leader.logStartOffset() ? null : at(leader, offset);
                committed.add(one);
                world.countIf(one != null && one.batch().baseOffset() == offset, Occurrence.COMMITTED_BATCH);
            }
            committedMax = Math.max(committedMax, end());
        }
    }

    /** A clean election keeps all that is committed, and an unclean one all that is in the store. */
    void elected(LogView leader, int epoch, boolean unclean, long tieredEnd) {
        if (epoch < newestEpoch || !isCurrent(epoch)) {
            return;
        }
        long common = Math.min(end(), leader.logStartOffset());
        while (common < Math.min(end(), leader.logEndOffset())
                && (committedAt(common) == null || committedAt(common).equals(at(leader, common)))) {
            common++;
        }
        long kept = unclean ? Math.min(tieredEnd, end()) : end();
        Violation.unless(
                common >= kept || (unclean && kept <= deletedBelow && leader.logEndOffset() >= kept),
                "the leader of epoch %d lacks offset %d, but needs all below %d",
                epoch,
                common,
                kept);
        if (unclean) {
            uncleanEpoch = epoch;
            world.countIf(common < end(), Occurrence.LOSS_OF_COMMITTED_RECORDS);
            List<Written> lost = committed.subList((int) common, committed.size());
            lost.stream()
                    .filter(Objects::nonNull)
                    .forEach(one -> harmed.add(one.batch().producerId()));
            lost.clear();
        }
    }

    /** @param aborted what the reader was told; null for one that does not ask */
    void requireCommitted(Batch found, AbortedBatches aborted, Object where) {
        long last = found.lastOffset();
        Violation.unless(last < end(), "%s has offset %d, which is not committed", where, last);
        Written expected = committedAt(last);
        if (expected == null) {
            return;
        }
        Violation.unless(
                expected.batch().bytes().equals(found.bytes()), "%s does not have the batch %s", where, expected);
        if (aborted != null && found.isTransactional() && !found.isControl() && !harmed.contains(found.producerId())) {
            EndMarker marker = markerAfter(found);
            Violation.unless(marker != null, "%s has %s, whose transaction is open", where, expected);
            Violation.unless(
                    marker.commit() != aborted.contains(found), "%s has %s with the wrong outcome", where, expected);
        }
    }

    private EndMarker markerAfter(Batch batch) {
        for (long offset = batch.lastOffset() + 1; offset < end(); offset++) {
            Written one = committedAt(offset);
            if (one != null && one.marker() != null && one.batch().producerId() == batch.producerId()) {
                return one.marker();
            }
        }
        return null;
    }

    /** A replica knows its producers as a replay of its whole log would, including the part that is in the store. */
    void requireProducers(LogView log, List<PartitionHandle.ProducerInfo> producers, Object replica) {
        Map<Long, PartitionHandle.ProducerInfo> known = new HashMap<>();
        producers.forEach(producer -> known.put(producer.producerId(), producer));
        Set<Long> seen = new HashSet<>(harmed);
        Set<Long> ended = new HashSet<>();
        for (long offset = log.logEndOffset() - 1; offset >= Math.max(log.logStartOffset(), deletedBelow); offset--) {
            Written one = at(log, offset);
            Batch batch = one.batch();
            if (one.marker() != null) {
                ended.add(batch.producerId());
            } else if (batch.baseOffset() >= deletedBelow && seen.add(batch.producerId())) {
                PartitionHandle.ProducerInfo producer = known.get(batch.producerId());
                Violation.unless(
                        producer != null && producer.lastSequence() == batch.baseSequence() + batch.recordCount() - 1,
                        "%s does not know the sequence number of %s",
                        replica,
                        one);
                // Below the local start, a transaction may count as ended before its marker has arrived.
                boolean isLocal = offset >= log.localStartOffset();
                boolean isOpen = batch.isTransactional() && !ended.contains(batch.producerId());
                Violation.unless(
                        producer.currentTransactionStartOffset() >= 0 ? isOpen : !(isOpen && isLocal),
                        "%s is wrong about the transaction of %s",
                        replica,
                        one);
                world.countIf(!isLocal, Occurrence.PRODUCER_KNOWN_WITHOUT_ITS_BATCHES);
            }
        }
    }

    /** A client asks for it. */
    void mayDeleteBelow(long offset) {
        deletableBelow = Math.max(deletableBelow, offset);
    }

    /** A log start moves only as far as a client or the retention has asked. */
    void requireDeletable(long start, Object where) {
        while (deletableBelow < Math.min(start, committedMax) && hasExpired((int) deletableBelow)) {
            deletableBelow++;
        }
        Violation.unless(
                start <= deletableBelow, "%s starts at %d, but offset %d must stay", where, start, deletableBelow);
        deletedBelow = Math.max(deletedBelow, start);
    }

    /** In the log of any epoch. Sizes come from an index, which may be off by a segment in so small a log. */
    private boolean hasExpired(int offset) {
        LogConfig config = world.weather.config;
        long bytesAfter = config.segmentBytes();
        for (int later = offset + 1; later < written.size(); later++) {
            int largest = 0;
            for (Written one : written.get(later)) {
                largest = Math.max(
                        largest, one.batch().baseOffset() == later ? one.batch().sizeInBytes() : 0);
            }
            bytesAfter += largest;
        }
        long ageMs = world.millis() - written.get(offset).get(0).batch().maxTimestampMs();
        // The age of an object is that of its records, without the markers.
        boolean isMarker = written.get(offset).stream().anyMatch(one -> one.marker() != null);
        return (config.retentionMs() >= 0 && (isMarker || ageMs > config.retentionMs()))
                || (config.retentionBytes() >= 0 && bytesAfter >= config.retentionBytes());
    }
}
