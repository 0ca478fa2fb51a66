/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.meters;

import io.sluice.log.producer.ProducerStates;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What all logs of a node count; the node binds it to its metrics under the names in {@code docs/reference/metrics.md}. */
public final class LogMeters implements ProducerStates.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(LogMeters.class);

    /** Times that a log's segments were forced to disk. */
    public final LongAdder forces = new LongAdder();

    public final LongAdder journalForces = new LongAdder();
    public final LongAdder journalBytes = new LongAdder();

    /** Small appends that found the journal full, and were forced in their segments. */
    public final LongAdder journalOverflows = new LongAdder();

    /** Bytes that compactions have read, in both passes. */
    public final LongAdder compactionBytesRead = new LongAdder();

    /** Bytes of the segments that compactions have replaced. */
    public final LongAdder compactionBytesBefore = new LongAdder();

    /** Bytes of what is in their place. */
    public final LongAdder compactionBytesAfter = new LongAdder();

    /** Records that were superseded, or deleted and had their time. */
    public final LongAdder compactionRecordsRemoved = new LongAdder();

    public final LongAdder compactionMillis = new LongAdder();

    /** Compactions that covered the front part only, for want of memory for keys. */
    public final LongAdder compactionsWithoutRoom = new LongAdder();

    /** Memory that the keys of running compactions take now. */
    public final LongAdder keyMapBytes = new LongAdder();

    /** Segments that have left their logs, and are still on disk. */
    public final LongAdder evictingBytes = new LongAdder();

    /** Calls of {@code LogView.load}. */
    public final LongAdder coldReads = new LongAdder();

    public final AtomicLong coldReadsActive = new AtomicLong();

    public final LongAdder producersExpired = new LongAdder();
    public final LongAdder producersEvicted = new LongAdder();

    /** A warning is logged for the first eviction, and whenever their number has grown tenfold. */
    private final AtomicLong nextEvictionWarning = new AtomicLong(1);

    /** Records that were accepted although a retention that is set had already expired them. */
    public final LongAdder expiredOnArrival = new LongAdder();

    /** When each topic was last warned about, within the last day. */
    private final Map<String, Long> expiryWarningsMs = new ConcurrentHashMap<>();

    /** Kafka Streams and mirrors write such records on purpose and all the time, so a topic gets one warning a day. */
    public void expiredOnArrival(String topic, int records, long nowMs) {
        expiredOnArrival.add(records);
        long oldestMs = nowMs - Duration.ofDays(1).toMillis();
        if (expiryWarningsMs.getOrDefault(topic, Long.MIN_VALUE) >= oldestMs) {
            return;
        }
        expiryWarningsMs.values().removeIf(warnedMs -> warnedMs < oldestMs);
        if (expiryWarningsMs.putIfAbsent(topic, nowMs) == null) {
            LOG.warn(
                    "{} gets records whose timestamps are older than its retention.ms, so they may be deleted at once:"
                            + " raise retention.ms if they are needed",
                    topic);
        }
    }

    /** A compaction has become part of its log. */
    public void compacted(CompactionStats stats) {
        compactionBytesRead.add(stats.bytesRead());
        compactionBytesBefore.add(stats.bytesBefore());
        compactionBytesAfter.add(stats.bytesAfter());
        compactionRecordsRemoved.add(stats.recordsRead() - stats.recordsKept());
        compactionMillis.add(stats.millis());
        if (!stats.complete()) {
            compactionsWithoutRoom.increment();
        }
    }

    @Override
    public void expired(int count) {
        producersExpired.add(count);
    }

    @Override
    public void evicted(long producerId) {
        producersEvicted.increment();
        long count = producersEvicted.sum();
        long due = nextEvictionWarning.get();
        if (count >= due && nextEvictionWarning.compareAndSet(due, 10 * count)) {
            LOG.warn(
                    "partitions have forgotten idempotent producers ({} so far), so a retry of one, or an MQTT message"
                            + " with QoS 2, may be stored twice: raise sluice.producers.max.per.partition",
                    count);
        }
    }
}
