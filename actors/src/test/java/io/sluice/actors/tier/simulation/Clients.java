/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.simulation.Violation;
import io.sluice.log.AbortedBatches;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.EndMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Idempotent and transactional producers, consumers, and an operator who deletes records. */
final class Clients {
    private static final int PRODUCERS = 3;

    private final World world;
    private final History history;
    private final Bucket bucket;

    /** Producers below it stay silent, so that in the end only snapshots know them. Even ids use transactions. */
    private long firstProducer;

    private int values;

    Clients(World world, History history, Bucket bucket) {
        this.world = world;
        this.history = history;
        this.bucket = bucket;
    }

    /** Several requests may leave in one write, so that a segment can roll in the middle of it. */
    void append(SimulatedReplica leader) throws IOException {
        firstProducer += world.below(12) == 0 ? 1 : 0;
        List<PartitionHandle.ProducerInfo> known = leader.log.producers();
        List<ByteBuffer> sent = new ArrayList<>();
        int count = 1 + world.below(PRODUCERS);
        int first = world.below(PRODUCERS);
        for (int i = 0; i < count; i++) {
            long id = firstProducer + (first + i) % PRODUCERS;
            PartitionHandle.ProducerInfo producer = known.stream()
                    .filter(one -> one.producerId() == id)
                    .findAny()
                    .orElse(null);
            if (producer != null && isOpen(producer) && world.below(2) == 0) {
                sent.add(marker(id));
            } else {
                sent.add(records(id, producer == null ? 0 : producer.lastSequence() + 1));
            }
        }
        known.stream()
                .filter(one -> isOpen(one) && one.producerId() < firstProducer)
                .forEach(one -> sent.add(marker(one.producerId())));
        write(leader, sent);
    }

    /** Ends transactions, and adds a record that shows whether the leader commits. */
    void finish(SimulatedReplica leader, Set<Long> producers) throws IOException {
        firstProducer += PRODUCERS;
        List<ByteBuffer> sent = new ArrayList<>(List.of(records(firstProducer | 1, 0)));
        producers.forEach(id -> sent.add(marker(id)));
        write(leader, sent);
    }

    static boolean isOpen(PartitionHandle.ProducerInfo producer) {
        return producer.currentTransactionStartOffset() >= 0;
    }

    private ByteBuffer marker(long producerId) {
        return new EndMarker(producerId, (short) 0, world.below(2) == 0, 0).toBatch(world.millis());
    }

    private ByteBuffer records(long producerId, int sequence) {
        BatchBuilder builder = BatchBuilder.create().producer(producerId, (short) 0, sequence);
        if (producerId % 2 == 0) {
            builder.transactional();
        }
        for (int left = world.below(2); left >= 0; left--) {
            builder.add(world.millis(), null, String.valueOf(values++).getBytes(UTF_8));
        }
        return builder.build();
    }

    private void write(SimulatedReplica leader, List<ByteBuffer> sent) throws IOException {
        for (ByteBuffer bytes : sent) {
            Batch batch = new Batch(bytes, 0);
            AppendResult result = batch.isControl()
                    ? leader.log.prepare(bytes.duplicate(), AppendOrigin.COORDINATOR, leader.epoch)
                    : leader.log.prepareEnrolled(bytes.duplicate(), leader.epoch);
            Violation.unless(result instanceof AppendResult.Appended, "%s answers %s", leader, result);
            world.note(leader, "appends", history.wrote(batch));
        }
        leader.log.write();
        leader.perform(leader.core.appended(leader.log.view().logEndOffset()));
    }

    void deleteRecords(SimulatedReplica leader) throws IOException {
        LogView view = leader.log.view();
        long before = world.random.nextLong(view.logStartOffset(), view.highWatermark() + 1);
        world.note(leader, "deletes the records before", before);
        history.mayDeleteBelow(before);
        leader.log.deleteRecordsBefore(before);
        leader.core.startMoved();
        leader.tiering.maintain();
    }

    /** A consumer of a leader or a follower reads anywhere. */
    void readAny(SimulatedReplica replica) throws IOException {
        LogView view = replica.log.view();
        boolean committedOnly = world.below(2) == 0;
        long end = committedOnly ? view.lastStableOffset() : view.highWatermark();
        if (replica.epoch >= 0 && history.isCurrent(replica.epoch) && view.logStartOffset() < end) {
            read(replica, world.random.nextLong(view.logStartOffset(), end), committedOnly);
        }
    }

    /** @return the offset to read next, which is the same one while a download is under way */
    long read(SimulatedReplica replica, long offset, boolean committedOnly) throws IOException {
        LogView view = replica.log.view();
        LogView.Bound bound = committedOnly ? LogView.Bound.LAST_STABLE_OFFSET : LogView.Bound.HIGH_WATERMARK;
        LogSlice slice = null;
        try {
            slice = view.read(offset, Integer.MAX_VALUE, true, bound);
            AbortedBatches aborted = committedOnly ? new AbortedBatches(view.abortedTransactions(offset, slice)) : null;
            long next = offset;
            for (Batch batch : Batch.in(slice.copy())) {
                Violation.unless(
                        batch.baseOffset() <= next && next <= batch.lastOffset(), "%s skips offset %d", replica, next);
                history.requireCommitted(batch, aborted, replica);
                next = batch.lastOffset() + 1;
                world.countIf(
                        committedOnly && offset < view.localStartOffset() && aborted.contains(batch),
                        Occurrence.ABORTED_BATCH_READ_FROM_THE_STORE);
            }
            world.countIf(offset < view.localStartOffset(), Occurrence.READ_FROM_THE_STORE);
            return next;
        } catch (NotCachedException downloading) {
            return offset;
        } catch (OffsetOutOfRangeException | LogCorruptException gone) {
            long start = bucket.manifest().startOffset();
            Violation.unless(offset < start, "%s can't read offset %d: %s", replica, offset, gone);
            return start;
        } finally {
            if (slice != null) {
                slice.release();
            }
        }
    }
}
