/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.log.batch.Record;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * One batch of one partition, or several small ones that were read together, decoded once for all subscribers that are there. Immutable but for the encodings that are kept with it.
 *
 * <p>Thread-safe.
 */
public final class DecodedBatch {
    /** Kept with a batch; an encoder beyond that encodes each time. */
    static final int MAX_FORMATS = 8;

    /** What the JVM takes for a record besides its bytes: the record, two buffers, a slot in the list. */
    public static final int RECORD_OVERHEAD_BYTES = 160;

    /** The same for a header. */
    static final int HEADER_OVERHEAD_BYTES = 128;

    /** Records in the form that a subscriber is sent. Immutable. */
    public interface Encoding {
        /** Memory that it takes. */
        int sizeInBytes();
    }

    /** Is told that a batch has grown. */
    @FunctionalInterface
    public interface Growth {
        void grown(DecodedBatch batch, int bytes);
    }

    private final long fromOffset;
    private final long nextOffset;
    private final List<Record> records;
    private final int sizeInBytes;
    private final long compactedBelow;
    private final Map<Object, Encoding> encodings = new ConcurrentHashMap<>(2);
    private volatile Growth growth;

    /** For the {@link BatchTally} of a node. */
    final AtomicInteger waitingFor = new AtomicInteger();

    /**
     * @param fromOffset the first offset that the batch speaks for: its base offset, or less where compaction has removed what was before it
     * @param nextOffset after its last offset, whether or not a record is left there
     * @param records none in a marker or a skipped, aborted batch
     * @param bytes of the memory that the records are views of
     */
    public DecodedBatch(long fromOffset, long nextOffset, List<Record> records, int bytes) {
        this(fromOffset, nextOffset, records, bytes, 0);
    }

    /** A batch from which compaction may have removed records: see {@link #compactedBelow}. */
    public DecodedBatch(long fromOffset, long nextOffset, List<Record> records, int bytes, long compactedBelow) {
        if (fromOffset >= nextOffset) {
            throw new IllegalArgumentException("not a valid batch: from offset " + fromOffset + " to " + nextOffset);
        }
        this.fromOffset = fromOffset;
        this.nextOffset = nextOffset;
        this.compactedBelow = Math.min(compactedBelow, nextOffset);
        this.records = List.copyOf(records);
        this.sizeInBytes = (int) Math.min(bytes + overhead(this.records), Integer.MAX_VALUE);
    }

    private DecodedBatch(List<DecodedBatch> parts) {
        DecodedBatch last = parts.get(parts.size() - 1);
        long bytes = 0;
        long compacted = 0;
        List<Record> all = new ArrayList<>();
        for (DecodedBatch part : parts) {
            bytes += part.sizeInBytes;
            compacted = Math.max(compacted, part.compactedBelow);
            all.addAll(part.records);
        }
        this.fromOffset = parts.get(0).fromOffset;
        this.nextOffset = last.nextOffset;
        this.compactedBelow = compacted;
        this.records = List.copyOf(all);
        this.sizeInBytes = (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    /**
     * The same records in fewer parts.
     *
     * @param batches each begins where the one before it ends
     * @param maxBytes of a part that holds several
     */
    public static List<DecodedBatch> gathered(List<DecodedBatch> batches, int maxBytes) {
        List<DecodedBatch> gathered = new ArrayList<>();
        List<DecodedBatch> together = new ArrayList<>();
        long bytes = 0;
        for (DecodedBatch batch : batches) {
            if (!together.isEmpty() && bytes + batch.sizeInBytes > maxBytes) {
                gathered.add(joined(together));
                together.clear();
                bytes = 0;
            }
            together.add(batch);
            bytes += batch.sizeInBytes;
        }
        if (!together.isEmpty()) {
            gathered.add(joined(together));
        }
        return gathered;
    }

    /**
     * Copies of its first records that match, which do not keep this batch in memory. There is at least one.
     *
     * @param matching some of its records, in their order
     */
    public DecodedBatch head(List<Record> matching, int maxBytes) {
        List<Record> head = matching.subList(0, fitting(matching, maxBytes)).stream()
                .map(Selections::copy)
                .toList();
        long next = head.size() == matching.size() ? nextOffset : head.getLast().offset() + 1;
        long bytes = head.stream().mapToLong(DecodedBatch::sizeOf).sum() - overhead(head);
        return new DecodedBatch(fromOffset, next, head, (int) bytes);
    }

    private static DecodedBatch joined(List<DecodedBatch> parts) {
        return parts.size() == 1 ? parts.get(0) : new DecodedBatch(parts);
    }

    private static long overhead(List<Record> records) {
        long bytes = (long) records.size() * RECORD_OVERHEAD_BYTES;
        for (Record record : records) {
            bytes += (long) record.headers().size() * HEADER_OVERHEAD_BYTES;
        }
        return bytes;
    }

    public long fromOffset() {
        return fromOffset;
    }

    public long nextOffset() {
        return nextOffset;
    }

    /** Compaction has removed none of its records from this offset on. It is 0 if the batch is complete. */
    public long compactedBelow() {
        return compactedBelow;
    }

    /** In the order of their offsets. */
    public List<Record> records() {
        return records;
    }

    /** The index of the first record at or after an offset. */
    public int indexOf(long offset) {
        int low = 0;
        int high = records.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (records.get(middle).offset() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Memory of the records and of what the JVM takes for them; without encodings. */
    public int sizeInBytes() {
        return sizeInBytes;
    }

    /**
     * The batch in a subscriber's form, encoded by the first who asks. Two that ask at the same time may both encode.
     *
     * @param format equal if and only if the encoding would be: format name, fields, encoding of keys and values
     */
    public <E extends Encoding> E encoded(Object format, Class<E> type, Function<DecodedBatch, E> encoder) {
        Encoding known = encodings.get(format);
        if (known != null) {
            return type.cast(known);
        }
        E made = encoder.apply(this);
        if (encodings.size() >= MAX_FORMATS && !(made instanceof DecodedParts)) {
            return made;
        }
        Encoding before = encodings.putIfAbsent(format, made);
        if (before != null) {
            return type.cast(before);
        }
        Growth listener = growth;
        if (listener != null) {
            listener.grown(this, made.sizeInBytes());
        }
        return made;
    }

    /** Counts a batch that is kept with this one, and the encodings that it gets. */
    void adopt(DecodedBatch part) {
        Growth listener = growth;
        if (listener != null) {
            listener.grown(part, part.sizeInBytes);
            // A part that waits for a slow subscriber must not keep the whole batch in memory.
            WeakReference<Growth> whole = new WeakReference<>(listener);
            part.onGrowth(
                    (same, bytes) -> Optional.ofNullable(whole.get()).ifPresent(cache -> cache.grown(same, bytes)));
        }
    }

    boolean isCached() {
        return growth != null;
    }

    /** @param listener null when the batch leaves the cache. Nobody counts its parts then, so they go */
    public void onGrowth(Growth listener) {
        growth = listener;
        if (listener == null) {
            encodings.values().removeIf(DecodedParts.class::isInstance);
        }
    }

    @Override
    public String toString() {
        return "batch [" + fromOffset + ", " + nextOffset + ") of " + records.size() + " records";
    }

    /** The memory of one record, as {@link #sizeInBytes} counts it. */
    public static long sizeOf(Record record) {
        long bytes = RECORD_OVERHEAD_BYTES + sizeOf(record.key()) + sizeOf(record.value());
        for (Record.Header header : record.headers()) {
            bytes += HEADER_OVERHEAD_BYTES + sizeOf(header.value());
        }
        return bytes;
    }

    private static long sizeOf(ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }

    /** How many of the first records fit into so many bytes; at least one. */
    public static int fitting(List<Record> records, long maxBytes) {
        int count = 1;
        for (long bytes = sizeOf(records.get(0)); count < records.size(); count++) {
            bytes += sizeOf(records.get(count));
            if (bytes > maxBytes) {
                break;
            }
        }
        return count;
    }
}
