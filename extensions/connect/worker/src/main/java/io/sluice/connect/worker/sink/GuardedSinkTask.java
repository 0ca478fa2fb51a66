/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.sink;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.runtime.WorkerSinkTaskContext;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;

/** Runs a plugin's task, and fails it if records were deleted before it read them. Connect alone would skip them. */
public final class GuardedSinkTask extends SinkTask {
    private final SinkTask task;
    private Progress progress;

    private GuardedSinkTask(SinkTask task) {
        this.task = task;
    }

    /** Returns the task of a source as it is. */
    public static Task around(Task task) {
        return task instanceof SinkTask sink ? new GuardedSinkTask(sink) : task;
    }

    @Override
    public String version() {
        return task.version();
    }

    @Override
    public void initialize(SinkTaskContext context) {
        super.initialize(context);
        progress = new Progress(consumerOf(context));
        task.initialize(context);
    }

    /** Only the consumer knows how far it has read past markers and filtered records, and Connect does not hand it out. */
    private static Consumer<?, ?> consumerOf(SinkTaskContext context) {
        try {
            Field consumer = WorkerSinkTaskContext.class.getDeclaredField("consumer");
            consumer.setAccessible(true);
            return (Consumer<?, ?>) consumer.get(context);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of Connect keeps the consumer of a sink elsewhere", e);
        }
    }

    @Override
    public void start(Map<String, String> settings) {
        task.start(settings);
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        task.open(partitions);
        progress.open(partitions, ((WorkerSinkTaskContext) context).offsets());
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        progress.deliver(records, task::put);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        // A task may change the map that it gets.
        Map<TopicPartition, OffsetAndMetadata> given = Map.copyOf(delivered);
        return progress.toCommit(task.preCommit(delivered), given);
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        progress.close(partitions);
        task.close(partitions);
    }

    @Override
    public void stop() {
        task.stop();
    }
}
