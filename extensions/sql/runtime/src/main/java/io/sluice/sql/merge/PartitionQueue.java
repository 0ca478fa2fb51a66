/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

import io.sluice.sql.source.SourceRow;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/** The fetched records of one partition, and what is known about those after them. Only the first is decoded. */
public final class PartitionQueue {
    static final long NEVER = -1;

    /** The objects around the bytes of a record. */
    private static final int RECORD_BYTES = 200;

    private final TopicPartition partition;
    private final Reader reader;
    private final Deque<ConsumerRecord<byte[], byte[]>> records = new ArrayDeque<>();
    private final Arrivals arrivals = new Arrivals();
    private long bytes;
    private long fetched;
    private boolean fetchedAll;
    private SourceRow head;
    private long arrival;

    private long newest;
    private End end = new End(0, NEVER, End.Writers.UNKNOWN);

    /** A busy partition never reaches its newest end, so an older one is kept until it is passed. */
    private End awaited = end;

    private End passed = end;

    /** @param rank among rows of equal times, that of the lowest comes first */
    public record Reader(int rank, boolean isTable, Function<ConsumerRecord<byte[], byte[]>, SourceRow> decoder) {}

    /** @param newest the latest time among the rows before the offset, or -1 */
    public PartitionQueue(TopicPartition partition, Reader reader, long offset, long newest, long now) {
        this.partition = partition;
        this.reader = reader;
        this.fetched = offset;
        this.newest = newest;
        this.arrival = now;
    }

    /** @param next the offset after them, and after the markers of transactions that follow */
    public void add(List<ConsumerRecord<byte[], byte[]>> batch, long next, long now) {
        for (ConsumerRecord<byte[], byte[]> record : batch) {
            records.add(record);
            bytes += bytes(record);
        }
        fetched = next;
        arrivals.add(next, now);
    }

    /** Counts the first records of a batch that keep it within this size. An empty queue takes one of any size. */
    public int fitting(List<ConsumerRecord<byte[], byte[]>> batch, long capacity) {
        long total = bytes;
        for (int count = 0; count < batch.size(); count++) {
            total += bytes(batch.get(count));
            if (total > capacity) {
                return records.isEmpty() ? Math.max(1, count) : count;
            }
        }
        return batch.size();
    }

    public void endsAt(End told, long now) {
        end = told;
        arrivals.add(told.offset(), now);
    }

    /** @param all whether the last fetch has reached the end, and the next one is under way */
    public void fetchedAll(boolean all) {
        fetchedAll = all;
    }

    boolean hasFetchedAll() {
        return fetchedAll;
    }

    /** Null if it is empty. */
    SourceRow head() {
        if (head == null && !records.isEmpty()) {
            head = reader.decoder().apply(records.getFirst());
            long at = arrivals.of(head.record().offset());
            arrival = head.validTime() < 0 && !hasUntimedDeletion() ? arrival : at;
        }
        return head;
    }

    /** The head may delete a row of a table whose times are in the values, and then has only its record's timestamp. */
    boolean hasUntimedDeletion() {
        return head.validTime() < 0
                && reader.isTable()
                && head.key() != null
                && head.values() == null
                && !head.isFuture();
    }

    void remove() {
        newest = Math.max(newest, head.validTime());
        bytes -= bytes(records.removeFirst());
        head = null;
    }

    private static int bytes(ConsumerRecord<byte[], byte[]> record) {
        int bytes = RECORD_BYTES + record.serializedKeySize() + record.serializedValueSize();
        for (Header header : record.headers()) {
            bytes += RECORD_BYTES + header.key().length() + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }

    /** Of the last row with a time, including the head, or else of the queue itself. */
    long arrival() {
        return arrival;
    }

    /** Of an empty queue: all that was written before this moment has passed. */
    public long completeAt(boolean withWriters) {
        End reached = passed();
        // A fetch that gets no further is held by an open transaction, and overlapping ones may never leave a gap.
        return isBehind() && !fetchedAll
                ? NEVER
                : Math.min(reached.askedAt(), withWriters ? reached.writers().caughtUpAt() : Long.MAX_VALUE);
    }

    private End passed() {
        if (offset() >= awaited.offset()) {
            passed = offset() >= end.offset() ? end : awaited;
            awaited = end;
        }
        return passed;
    }

    public long askedAt() {
        return end.askedAt();
    }

    /** A row that is older than this is out of order. */
    long bound() {
        return order().bound(head() == null ? newest : Math.max(newest, head.validTime()));
    }

    /** It holds only once the rows before the end that came with it have passed. */
    long writersWatermark() {
        return passed().writers().watermark();
    }

    Order order() {
        return end.writers().order();
    }

    Reader reader() {
        return reader;
    }

    public TopicPartition partition() {
        return partition;
    }

    /** Where reading goes on after a restart. */
    public long offset() {
        return records.isEmpty() ? fetched : records.getFirst().offset();
    }

    /** Fetching goes on at this offset. */
    public long fetched() {
        return fetched;
    }

    public long newest() {
        return newest;
    }

    public long bytes() {
        return bytes;
    }

    /** Of an empty queue: since when there has been something to fetch, or else since when nothing is known. */
    public long behindSince() {
        return isBehind() ? arrivals.of(fetched) : end.askedAt();
    }

    /** Whether the broker is known to have more. */
    public boolean isBehind() {
        return fetched < end.offset();
    }
}
