/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.publish;

import io.sluice.node.produce.PartitionProducer;
import io.sluice.node.produce.ProduceException;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.node.produce.ProducerStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gathers the writes of all connections for one partition while a batch lingers or is in flight. Thread-safe. */
final class PartitionQueue {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionQueue.class);

    private final String name;
    private final PartitionProducer producer;
    private final WaitingWrites waiting;
    private final Executor dispatcher;
    private final Executor afterLinger;
    private final Queue<Write> queue = new ArrayDeque<>();
    private long queuedBytes;
    private boolean writing;
    private boolean failing;

    PartitionQueue(
            String name, PartitionProducer producer, WaitingWrites waiting, Executor dispatcher, Executor afterLinger) {
        this.name = name;
        this.producer = producer;
        this.waiting = waiting;
        this.dispatcher = dispatcher;
        this.afterLinger = afterLinger;
    }

    void add(Write write) {
        boolean wasWriting;
        synchronized (this) {
            queue.add(write);
            queuedBytes += write.bytes();
            wasWriting = writing;
            writing = true;
        }
        if (!wasWriting) {
            afterLinger.execute(this::writeNext);
        }
    }

    private void writeNext() {
        List<Write> writes = take(ProducerStream.BATCH_BYTES_MAX);
        List<ProducerRecord> records = new ArrayList<>(writes.size());
        writes.forEach(write -> records.add(write.record()));
        // Inside a stage, so that the writes are also answered if the producer throws.
        var unused = CompletableFuture.completedFuture(records)
                .thenCompose(producer::append)
                .whenComplete((failures, bug) -> written(writes, failures, bug));
    }

    private synchronized List<Write> take(long bytesMax) {
        List<Write> writes = new ArrayList<>();
        for (long bytes = 0; bytes < bytesMax && !queue.isEmpty(); ) {
            Write write = queue.remove();
            writes.add(write);
            bytes += write.bytes();
            queuedBytes -= write.bytes();
        }
        return writes;
    }

    private void written(List<Write> writes, List<ProduceException> failures, Throwable bug) {
        Throwable outage = bug == null ? outage(failures) : bug;
        if (outage != null) {
            if (!failing) {
                LOG.warn("MQTT messages could not be written to {}: {}", name, outage.getMessage(), bug);
            }
            // The queued writes fail too, or they would overtake the messages that their clients send again.
            writes.addAll(take(Long.MAX_VALUE));
        }
        failing = outage != null;
        waiting.finish(writes, place -> bug == null && place < failures.size() ? failures.get(place) : outage);
        long more;
        synchronized (this) {
            more = queuedBytes;
            writing = more > 0;
        }
        if (more > 0) {
            (more >= ProducerStream.BATCH_BYTES_MAX ? dispatcher : afterLinger).execute(this::writeNext);
        }
    }

    private static ProduceException outage(List<ProduceException> failures) {
        for (ProduceException failure : failures) {
            if (failure != null && !failure.blamesRecords()) {
                return failure;
            }
        }
        return null;
    }
}
