/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.input.Input;
import io.sluice.sql.merge.PartitionQueue;
import io.sluice.sql.merge.Watermark;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.plan.Timing;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceReader;
import io.sluice.sql.source.SourceRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.InternalFixedKeyRecordFactory;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;

/**
 * The first processor of a query. In each turn it passes rows of the {@link Input} to their sources' branches, and the
 * watermark to the operators. A turn is short, so that Streams can commit in between.
 */
final class MergedSources {
    private static final long TURN_NANOS = 20_000_000;

    /** Rows between two watermarks, and entries of a store between two looks at the time. */
    private static final int BATCH = 1_000;

    private final Input input;
    private final int rowsPerWatermark;
    private final KStream<Key, Object[]> all;
    private final Map<String, PartitionQueue.Reader> readers = new HashMap<>();
    private final Map<String, Branch> branches = new HashMap<>();

    /** An operator comes after those whose rows it gets. */
    private final List<OperatorClock> clocks = new ArrayList<>();

    /** Null between rows. */
    private SourceRow current;

    private int entriesLeft;

    private record Branch(String name, Admission admission) {}

    MergedSources(StreamsBuilder builder, Plan plan, Input input) {
        this.input = input;
        rowsPerWatermark = plan.has(Timing::needsOrderOfDelayedRows) ? 1 : BATCH;
        // After `process`, Streams would repartition each table, although all keys are in this task.
        all = builder.stream(
                        input.taskTopic(),
                        Consumed.with(InternalSerdes.keys(List.of(), Optional.empty()), Serdes.ByteArray())
                                .withTimestampExtractor((record, partitionTime) -> 0))
                .processValues(Turns::new);
    }

    KStream<Key, Object[]> scan(Step.Scan scan, SourceReader reader, Admission admission) {
        boolean isTable = scan.source().isTable();
        int rank = readers.size() + (isTable ? Integer.MIN_VALUE : 0);
        readers.put(
                scan.source().topic(),
                new PartitionQueue.Reader(
                        rank, isTable, record -> SourceRow.read(record, reader, admission.latestTime())));
        branches.put(scan.source().topic(), new Branch(scan.name() + "-rows", admission));
        return branch(scan.name() + "-rows");
    }

    private KStream<Key, Object[]> branch(String name) {
        return all.filter((key, row) -> true, Named.as(name));
    }

    /** Gives the operator these rows, and {@link Clock#ADVANCED} for each watermark. */
    KStream<Key, Object[]> process(
            KStream<Key, Object[]> rows,
            long delay,
            Function<Clock, ProcessorSupplier<Key, Object[], Key, Object[]>> operator) {
        OperatorClock clock = new OperatorClock("watermark-" + clocks.size(), delay);
        clocks.add(clock);
        return rows.merge(branch(clock.name)).process(operator.apply(clock));
    }

    /** Whether the row that is being processed comes from this topic. */
    boolean isReading(String topic) {
        return current != null && current.record().topic().equals(topic);
    }

    /** False while an operator emits what it has held back. */
    boolean isReading() {
        return current != null;
    }

    boolean isReadingFuture() {
        return current != null && current.isFuture();
    }

    String place() {
        return current == null ? "a result of an earlier step" : current.place();
    }

    private final class Turns extends ContextualFixedKeyProcessor<Key, byte[], Object[]> {
        private Watermark emitted;
        private long deadline;

        @Override
        public void init(FixedKeyProcessorContext<Key, Object[]> context) {
            super.init(context);
            emitted = Watermark.NONE;
            current = null;
            clocks.forEach(clock -> clock.watermark = Watermark.NONE);
            input.open(readers);
        }

        @Override
        public void process(FixedKeyRecord<Key, byte[]> turn) {
            deadline = System.nanoTime() + TURN_NANOS;
            boolean more = passWatermark();
            while (more && input.peek() != null) {
                passRows();
                more = passWatermark() && hasTime();
            }
            if (input.endTurn(emitted)) {
                context().commit();
            }
        }

        private boolean hasTime() {
            return System.nanoTime() - deadline < 0;
        }

        private void passRows() {
            int rows = 0;
            do {
                current = input.peek();
                Branch branch = branches.get(current.record().topic());
                if (branch.admission().admits(current)) {
                    forward(
                            new Record<>(
                                    current.key(),
                                    current.values(),
                                    current.time(),
                                    current.record().headers()),
                            branch.name());
                }
                current = null;
                input.remove();
            } while (++rows < rowsPerWatermark && hasTime() && input.peek() != null);
        }

        /** @return false if the turn has ended before all operators were done */
        private boolean passWatermark() {
            Watermark next = input.watermark();
            for (OperatorClock clock : next.equals(emitted) ? List.<OperatorClock>of() : clocks) {
                clock.watermark = next.delayedBy(clock.delay);
                do {
                    entriesLeft = BATCH;
                    forward(new Record<>(null, Clock.ADVANCED, Math.max(0, next.closed())), clock.name);
                } while (entriesLeft < 0 && hasTime());
                if (entriesLeft < 0) {
                    return false;
                }
            }
            emitted = next;
            return true;
        }

        private void forward(Record<Key, Object[]> record, String branch) {
            context().forward(InternalFixedKeyRecordFactory.create(record), branch);
        }

        @Override
        public void close() {
            input.close();
        }
    }

    private final class OperatorClock implements Clock {
        private final String name;
        private final long delay;
        private Watermark watermark;

        OperatorClock(String name, long delay) {
            this.name = name;
            this.delay = delay;
        }

        @Override
        public long partitionTime(Record<Key, Object[]> row) {
            return current == null ? -1 : input.partitionTime();
        }

        @Override
        public Watermark watermark() {
            return watermark;
        }

        @Override
        public boolean mayContinue() {
            return --entriesLeft >= 0;
        }

        @Override
        public boolean isIdle() {
            return input.isIdle();
        }

        @Override
        public String place() {
            return MergedSources.this.place();
        }
    }
}
