/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;

/** Runs a task, and reports each topic when the task has first written to it. Transformations may choose the topics. */
final class FirstWrites extends SourceTask {
    private final SourceTask task;
    private final BiConsumer<Map<String, String>, String> listener;
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private volatile Map<String, String> settings;

    /** @param listener gets the task's settings and the topic, and must not block */
    FirstWrites(SourceTask task, BiConsumer<Map<String, String>, String> listener) {
        this.task = task;
        this.listener = listener;
    }

    @Override
    public String version() {
        return task.version();
    }

    @Override
    public void initialize(SourceTaskContext context) {
        task.initialize(context);
    }

    @Override
    public void start(Map<String, String> given) {
        settings = given;
        task.start(given);
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
        return task.poll();
    }

    @Override
    public void commitRecord(SourceRecord record, RecordMetadata metadata) throws InterruptedException {
        if (metadata != null && written.add(metadata.topic())) {
            listener.accept(settings, metadata.topic());
        }
        task.commitRecord(record, metadata);
    }

    @Override
    public void commit() throws InterruptedException {
        task.commit();
    }

    @Override
    public void stop() {
        task.stop();
    }
}
