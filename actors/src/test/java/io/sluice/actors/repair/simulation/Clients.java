/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.actors.repair.RepairMistake;
import io.sluice.actors.repair.Repairs;
import io.sluice.actors.simulation.Violation;
import io.sluice.actors.subscription.engine.StoredBatches;
import io.sluice.log.AbortedBatches;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.EndMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Producers, with keys in a compacted topic and with transactions in any other, and the readers of a node. */
final class Clients {
    private static final int KEYS = 12;

    /** Those with even ids use transactions. */
    private static final int PRODUCERS = 3;

    private final Simulation simulation;
    private final History history;
    private int values;

    Clients(Simulation simulation, History history) {
        this.simulation = simulation;
        this.history = history;
    }

    void append(SimulatedReplica leader) throws IOException {
        for (int left = simulation.below(2); left >= 0; left--) {
            long producer = simulation.below(PRODUCERS);
            if (simulation.weather.compacted) {
                writeKey(leader);
            } else if (producer % 2 == 0 && simulation.below(3) == 0) {
                writeMarker(leader, producer);
            } else {
                writeRecords(leader, producer);
            }
        }
    }

    /** Ends all transactions, and shows whether the leader commits. */
    void finish(SimulatedReplica leader) throws IOException {
        for (int producer = 0; producer < PRODUCERS; producer += 2) {
            writeMarker(leader, producer);
        }
    }

    private void writeKey(SimulatedReplica leader) throws IOException {
        int key = simulation.below(KEYS);
        write(
                leader,
                BatchBuilder.create()
                        .add(simulation.millis(), new byte[] {(byte) key}, value())
                        .build(),
                key);
    }

    private void writeMarker(SimulatedReplica leader, long producer) throws IOException {
        write(leader, new EndMarker(producer, (short) 0, simulation.below(2) == 0, 0).toBatch(simulation.millis()), -1);
    }

    private void writeRecords(SimulatedReplica leader, long producer) throws IOException {
        int sequence = leader.log.producers().stream()
                .filter(known -> known.producerId() == producer)
                .mapToInt(known -> known.lastSequence() + 1)
                .sum();
        BatchBuilder builder = BatchBuilder.create().producer(producer, (short) 0, sequence);
        if (producer % 2 == 0) {
            builder.transactional();
        }
        for (int left = simulation.below(3); left >= 0; left--) {
            builder.add(simulation.millis(), null, value());
        }
        write(leader, builder.build(), -1);
    }

    private byte[] value() {
        return String.valueOf(values++).getBytes(UTF_8);
    }

    private void write(SimulatedReplica leader, ByteBuffer bytes, int key) throws IOException {
        Batch batch = new Batch(bytes, 0);
        AppendResult result = batch.isControl()
                ? leader.log.prepare(bytes.duplicate(), AppendOrigin.COORDINATOR, leader.epoch)
                : leader.log.prepareEnrolled(bytes.duplicate(), leader.epoch);
        if (leader.log.pendingBytes() > 0) {
            simulation.note(leader.self(), "appends", history.wrote(batch, key, leader.log.view()));
            leader.log.write();
            leader.perform(leader.core.appended(leader.log.view().logEndOffset()));
        } else {
            simulation.note(leader.self(), "answers", result);
        }
    }

    void deleteRecords(SimulatedReplica leader) throws IOException {
        LogView view = leader.log.view();
        long before = simulation.random.nextLong(view.logStartOffset(), view.highWatermark() + 1);
        simulation.note(leader.self(), "deletes the records before", before);
        history.start = Math.max(history.start, before);
        leader.log.deleteRecordsBefore(before);
        leader.core.startMoved();
    }

    /** A read may fail, but only on a disk that was damaged. */
    void readAny(Machine machine) {
        SimulatedReplica replica = machine.replica;
        LogView view = replica.log.view();
        boolean committedOnly = simulation.below(2) == 0;
        long end = committedOnly ? view.lastStableOffset() : view.highWatermark();
        if (replica.epoch >= 0 && view.logStartOffset() < end && !simulation.faults.hasChangedHeader(machine)) {
            long offset = simulation.random.nextLong(view.logStartOffset(), end);
            try {
                read(replica, offset, committedOnly);
            } catch (IOException failure) {
                Violation.unless(
                        machine.wasDamaged && failure instanceof LogCorruptException, "wrong error: %s", failure);
                simulation.count(Occurrence.REFUSED_READ);
                replica.repairs.suspect(Repairs.placeOf(failure, offset));
            }
        }
    }

    /** Returns the offset to read next. */
    long read(SimulatedReplica replica, long offset, boolean committedOnly) throws IOException {
        LogView view = replica.log.view();
        LogView.Bound bound = committedOnly ? LogView.Bound.LAST_STABLE_OFFSET : LogView.Bound.HIGH_WATERMARK;
        StoredBatches stored = simulation.mistake == RepairMistake.READS_WITHOUT_A_CHECK && !committedOnly
                ? new StoredBatches(
                        view.read(offset, Integer.MAX_VALUE, true, bound).copy(), new AbortedBatches(List.of()))
                : StoredBatches.read(view, offset, simulation.below(1_000), bound);
        long next = offset;
        for (Batch batch : Batch.in(stored.bytes())) {
            history.requireDispensable(next, batch.baseOffset(), replica);
            history.requireCommitted(batch, replica);
            if (committedOnly && batch.isTransactional() && !batch.isControl()) {
                history.requireOutcome(batch, !stored.skips(batch), replica);
            }
            next = batch.lastOffset() + 1;
        }
        if (next == offset) {
            next = committedOnly ? view.lastStableOffset() : view.highWatermark();
            history.requireDispensable(offset, next, replica);
        }
        return next;
    }
}
