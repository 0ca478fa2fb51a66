/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import io.sluice.sql.input.Input;
import io.sluice.sql.merge.PartitionQueue;
import io.sluice.sql.merge.Watermark;
import io.sluice.sql.source.SourceRow;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.TopologyTestDriver;

/** Gives a query in a test driver one record at a time. Each topic has one partition, and nothing is on its way. */
public final class MemoryInput implements Input {
    private final Map<String, Long> newest = new HashMap<>();
    private Map<String, PartitionQueue.Reader> readers;
    private SourceRow next;
    private long streamTime = -1;
    private Watermark emitted;

    /** Returns when the record has passed through the query. */
    public void pass(ConsumerRecord<byte[], byte[]> record, TopologyTestDriver driver) {
        PartitionQueue.Reader reader = readers.get(record.topic());
        next = reader.decoder().apply(record);
        newest.merge(record.topic(), next.validTime(), Math::max);
        streamTime = Math.max(streamTime, reader.isTable() ? -1 : next.validTime());
        while (next != null || !watermark().equals(emitted)) {
            driver.createInputTopic(taskTopic(), new ByteArraySerializer(), new ByteArraySerializer())
                    .pipeInput(new byte[0]);
        }
    }

    /** No user can name it. */
    @Override
    public String taskTopic() {
        return "the task";
    }

    @Override
    public void open(Map<String, PartitionQueue.Reader> given) {
        readers = given;
    }

    @Override
    public SourceRow peek() {
        return next;
    }

    @Override
    public long partitionTime() {
        return newest.get(next.record().topic());
    }

    @Override
    public void remove() {
        next = null;
    }

    /** As on a node within a minute, the slowest stream keeps the state. */
    @Override
    public Watermark watermark() {
        long slowest = readers.entrySet().stream()
                .filter(source -> !source.getValue().isTable())
                .mapToLong(source -> newest.getOrDefault(source.getKey(), -1L))
                .min()
                .orElse(-1);
        return new Watermark(streamTime, slowest, slowest);
    }

    @Override
    public boolean endTurn(Watermark done) {
        emitted = done;
        return false;
    }

    @Override
    public boolean isIdle() {
        return next == null;
    }

    @Override
    public void close() {
        next = null;
    }
}
