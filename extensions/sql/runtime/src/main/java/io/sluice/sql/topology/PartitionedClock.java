/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.merge.Watermark;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.Source;
import io.sluice.sql.source.SourceReader;
import org.apache.kafka.streams.processor.api.ProcessingContext;
import org.apache.kafka.streams.processor.api.Record;

/** The time in one task of a partitioned plan: that of the newest row which the operator has seen. */
final class PartitionedClock implements Clock {
    private final ProcessingContext task;
    private long newest;

    PartitionedClock(ProcessingContext task, Plan plan, Limits limits) {
        this.task = task;
        // Streams commits the time of the task, which a table or a row from the future may have moved too.
        long committed = task.currentStreamTimeMs();
        boolean isValid = plan.sources().stream().noneMatch(Source::isTable)
                && committed <= System.currentTimeMillis() + limits.getLong(Limit.FUTURE_MS);
        newest = isValid ? committed : -1;
    }

    @Override
    public long partitionTime(Record<Key, Object[]> row) {
        newest = Math.max(newest, row.timestamp());
        return newest;
    }

    @Override
    public Watermark watermark() {
        return new Watermark(newest, newest, newest);
    }

    @Override
    public boolean mayContinue() {
        return true;
    }

    @Override
    public boolean isIdle() {
        return true;
    }

    @Override
    public String place() {
        return task.recordMetadata()
                .map(record -> SourceReader.place(record.topic(), record.partition(), record.offset()))
                .orElse("a row");
    }
}
