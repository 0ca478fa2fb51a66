/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.evaluation.Drop;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.merge.Watermark;
import io.sluice.sql.source.Key;
import java.time.Instant;
import org.apache.kafka.streams.processor.api.ProcessingContext;
import org.apache.kafka.streams.processor.api.Record;

/** The time of the rows, as one operator sees it. */
interface Clock {
    /** The value of a record that only tells an operator that its watermark has advanced. */
    Object[] ADVANCED = {};

    /** The time that the source partition of the current row has reached. The row is late by as much as it is older. */
    long partitionTime(Record<Key, Object[]> row);

    Watermark watermark();

    /** Whether one more entry of a store may be closed now. If not, the operator is called again before the next row. */
    boolean mayContinue();

    /** Whether no row is on its way. */
    boolean isIdle();

    /** Of the current record, for messages. */
    String place();

    /** @param inPartition whether it is late in its own partition, and not only behind the others */
    default void dropLate(Record<Key, Object[]> row, boolean inPartition, Problems problems) {
        problems.dropped(
                Drop.LATE,
                1,
                place(),
                "The row has the time " + Instant.ofEpochMilli(row.timestamp())
                        + (inPartition
                                ? ", and rows before it have reached " + Instant.ofEpochMilli(partitionTime(row))
                                        + ". Raise GRACE PERIOD to keep such rows"
                                : ", and came after its window was closed. Raise GRACE PERIOD or max.task.idle.ms to keep such rows"));
    }

    /** Gives each task's operator its clock. */
    @FunctionalInterface
    interface Factory {
        Clock of(ProcessingContext context);
    }
}
