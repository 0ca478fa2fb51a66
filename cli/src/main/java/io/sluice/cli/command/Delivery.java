/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Failures;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Lines on their way to a topic. The first line that does not arrive ends it; the error says how many did not, from which on, and why.
 *
 * <p>Two habits of Kafka's producer are dealt with here. A record's time runs out while it waits behind others in the producer's buffer, so only
 * {@link #WINDOW_BYTES} are on their way at a time. And where a batch is more than the topic takes, the producer splits it and sends it again until
 * the time is out, if a very short record clings to the one that is too long; so each record that is longer than all before it goes alone.
 */
final class Delivery {
    /** What a connection of 1 MiB/s carries in half of the default timeout. */
    private static final int WINDOW_BYTES = 16 << 20;

    private static final int RECORD_OVERHEAD_BYTES = 64;

    private record Failure(long line, int bytes, Exception cause) {
        /** The earlier line; one that was given up because of another has no reason of its own. */
        static Failure first(Failure known, Failure next) {
            if (known == null) {
                return next;
            }
            if (known.line < next.line) {
                return known;
            }
            return next.cause instanceof ApiException ? next : new Failure(next.line, next.bytes, known.cause);
        }
    }

    private final String topic;
    private final Producer<byte[], byte[]> producer;
    private final Duration timeout;
    private final Semaphore window = new Semaphore(WINDOW_BYTES);
    private final AtomicReference<Failure> failure = new AtomicReference<>();
    private final AtomicLong failed = new AtomicLong();
    private int longest = -1;
    private long lastLine;

    /** @param timeout after which the producer gives up */
    Delivery(String topic, Producer<byte[], byte[]> producer, Duration timeout) {
        this.topic = topic;
        this.producer = producer;
        this.timeout = timeout;
    }

    /** Waits for room on the way. */
    void send(long line, ProducerRecord<byte[], byte[]> record) throws InterruptedException {
        int bytes = length(record.key()) + length(record.value());
        if (bytes <= longest) {
            start(line, bytes, record);
            return;
        }
        arrive(true);
        start(line, bytes, record);
        arrive(true);
        longest = bytes;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Waits until all have arrived; there are no more. */
    void finish() {
        arrive(false);
    }

    /** @param more lines may follow */
    private void arrive(boolean more) {
        producer.flush();
        check(more);
    }

    private void start(long line, int bytes, ProducerRecord<byte[], byte[]> record) throws InterruptedException {
        int room = Math.min(bytes, WINDOW_BYTES - RECORD_OVERHEAD_BYTES) + RECORD_OVERHEAD_BYTES;
        window.acquire(room);
        check(true);
        lastLine = line;
        Object unused = producer.send(record, (sent, thrown) -> {
            if (thrown != null) {
                failure.accumulateAndGet(new Failure(line, bytes, thrown), Failure::first);
                failed.incrementAndGet();
            }
            window.release(room);
        });
    }

    private void check(boolean more) {
        if (failure.get() == null) {
            return;
        }
        // what else is on its way is counted, too
        if (failure.get().cause instanceof TimeoutException) {
            producer.close(Duration.ZERO); // each of the others would wait for a timeout of its own
        } else {
            producer.flush();
        }
        Failure first = failure.get();
        boolean late = first.cause instanceof TimeoutException;
        throw CommandFailure.failed(
                lines(first.line) + (late ? " not confirmed by " : " not written to ") + topic + ": " + reason(first)
                        + (more ? "; nothing after line " + lastLine + " was sent" : ""),
                first.cause);
    }

    private String lines(long first) {
        long count = failed.get();
        return count == 1 ? "line " + first + " was" : plural(count, "line") + " from line " + first + " on were";
    }

    private String reason(Failure first) {
        if (first.cause instanceof TimeoutException) {
            return "no answer within " + timeout.toSeconds() + " s";
        }
        if (first.cause instanceof AuthorizationException) {
            return TargetTopic.notWritable(topic).getMessage();
        }
        return first.cause instanceof RecordTooLargeException
                ? plural(first.bytes, "byte") + " are more than the topic takes (max.message.bytes)"
                : Failures.line(first.cause);
    }
}
