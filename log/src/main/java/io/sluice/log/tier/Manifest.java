/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.LogCorruptException;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.format.CheckedFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The list of a partition's objects. An object belongs to the log if and only if the manifest lists it, directly or
 * through a page. The oldest and the newest entries are segments; those between are folded into pages. Big-endian.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLTM", version 1
 *   12  serial int64 | epoch int32 | startOffset int64 | endOffset int64 | lastEpoch int32 | lastCrc int32
 *   48  entries up to the end:
 *       baseOffset int64 | endOffset int64 | epoch int32 | isPage int8 | bytes int64 | firstTimestampMs int64 | maxTimestampMs int64
 * </pre>
 *
 * A page has the header "SLTP", version 1, and entries.
 *
 * @param serial rises with every write, so that no two versions have the same content
 * @param epoch of the leader that has claimed it
 * @param startOffset the log start, which may lie inside the first entry
 * @param endOffset the tiered end
 * @param lastEpoch leader epoch of the record before the end; -1 if unknown
 * @param lastCrc see {@link #fingerprint}
 */
public record Manifest(
        long serial, int epoch, long startOffset, long endOffset, int lastEpoch, int lastCrc, List<Entry> entries) {

    /** Stands for a manifest that does not exist. */
    public static final Manifest EMPTY = new Manifest(0, -1, 0, 0, -1, 0, List.of());

    private static final CheckedFormat FORMAT = new CheckedFormat("manifest", 0x534C544D, (short) 1);
    private static final CheckedFormat PAGE = new CheckedFormat("page of a manifest", 0x534C5450, (short) 1);
    private static final int HEAD_BYTES = 36;
    private static final int ENTRY_BYTES = 45;

    /**
     * A segment, or the sum of a page's segments.
     *
     * @param bytes of the batches, which is where a segment's trailer begins
     * @param maxTimestampMs the time of the file if no record has one
     */
    public record Entry(ObjectName name, long bytes, long firstTimestampMs, long maxTimestampMs) {
        public long baseOffset() {
            return name.baseOffset();
        }

        public long endOffset() {
            return name.endOffset();
        }
    }

    public Manifest {
        entries = List.copyOf(entries);
    }

    /**
     * The CRC of a batch that ends at an offset. It tells apart two logs that used the same epoch, as after the restore
     * of an old data folder. It is 0 for a batch that an earlier compaction may have changed on some replicas only.
     */
    public static int fingerprint(Batch batch, long endOffset) {
        boolean untouched = !batch.hasDeleteHorizon() && batch.recordCount() == endOffset - batch.baseOffset();
        return untouched && batch.lastOffset() + 1 == endOffset ? BatchHeader.crc(batch.buffer(), batch.at()) : 0;
    }

    public long bytes() {
        return entries.stream().mapToLong(Entry::bytes).sum();
    }

    public Manifest claimedBy(int leaderEpoch) {
        return new Manifest(serial + 1, leaderEpoch, startOffset, endOffset, lastEpoch, lastCrc, entries);
    }

    /** Adds a segment that begins at the tiered end. */
    public Manifest plus(Upload.Result uploaded) {
        List<Entry> longer = new ArrayList<>(entries);
        longer.add(uploaded.entry());
        return new Manifest(
                serial + 1,
                epoch,
                startOffset,
                uploaded.entry().endOffset(),
                uploaded.lastEpoch(),
                uploaded.lastCrc(),
                longer);
    }

    /** Drops what lies wholly below a later log start. A start beyond the tiered end takes the end along. */
    public Manifest startingAt(long offset) {
        return offset > endOffset
                ? new Manifest(serial + 1, epoch, offset, offset, -1, 0, List.of())
                : with(offset, entries);
    }

    /**
     * The segments that should become a page now, or none. The newest segment stays, and so do as many of the oldest as
     * a page has, or retention would unfold the page again at once.
     */
    public List<Entry> toFold(int pageEntries) {
        int size = entries.size();
        int run = 0;
        while (run < size && !entries.get(size - 1 - run).name().isPage()) {
            run++;
        }
        boolean due = run > (run == size ? 2 * pageEntries : pageEntries);
        return due ? entries.subList(size - 1 - pageEntries, size - 1) : List.of();
    }

    /** The entry of the page that has these segments. */
    public Entry pageOf(List<Entry> segments) {
        Entry first = segments.get(0);
        return new Entry(
                new ObjectName(
                        first.baseOffset(), segments.get(segments.size() - 1).endOffset(), epoch, true),
                segments.stream().mapToLong(Entry::bytes).sum(),
                first.firstTimestampMs(),
                segments.stream().mapToLong(Entry::maxTimestampMs).max().orElseThrow());
    }

    /** Puts a page in the place of its segments, or the other way round. */
    public Manifest replacing(List<Entry> gone, List<Entry> instead) {
        List<Entry> changed = new ArrayList<>(entries);
        int at = changed.indexOf(gone.get(0));
        changed.subList(at, at + gone.size()).clear();
        changed.addAll(at, instead);
        return with(startOffset, changed);
    }

    private Manifest with(long start, List<Entry> all) {
        return new Manifest(
                serial + 1,
                epoch,
                start,
                endOffset,
                lastEpoch,
                lastCrc,
                all.subList(firstEndingAfter(all, start), all.size()));
    }

    /** The index of the entry that holds an offset, or of the next one. */
    public static int firstEndingAfter(List<Entry> entries, long offset) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).endOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public ByteBuffer encode() {
        ByteBuffer out = FORMAT.begin(HEAD_BYTES + ENTRY_BYTES * entries.size());
        out.putLong(serial)
                .putInt(epoch)
                .putLong(startOffset)
                .putLong(endOffset)
                .putInt(lastEpoch)
                .putInt(lastCrc);
        return FORMAT.seal(put(entries, out));
    }

    static ByteBuffer encodePage(List<Entry> segments) {
        return PAGE.seal(put(segments, PAGE.begin(ENTRY_BYTES * segments.size())));
    }

    private static ByteBuffer put(List<Entry> entries, ByteBuffer out) {
        for (Entry entry : entries) {
            out.putLong(entry.baseOffset())
                    .putLong(entry.endOffset())
                    .putInt(entry.name().epoch());
            out.put((byte) (entry.name().isPage() ? 1 : 0));
            out.putLong(entry.bytes()).putLong(entry.firstTimestampMs()).putLong(entry.maxTimestampMs());
        }
        return out;
    }

    /** @param key of the object, for the error */
    public static Manifest decode(ByteBuffer content, String key) throws LogCorruptException {
        ByteBuffer in = FORMAT.open(content, HEAD_BYTES, "object " + key);
        return new Manifest(
                in.getLong(), in.getInt(), in.getLong(), in.getLong(), in.getInt(), in.getInt(), entries(in));
    }

    static List<Entry> decodePage(ByteBuffer content, String key) throws LogCorruptException {
        return entries(PAGE.open(content, ENTRY_BYTES, "object " + key));
    }

    private static List<Entry> entries(ByteBuffer in) {
        List<Entry> entries = new ArrayList<>();
        while (in.remaining() >= ENTRY_BYTES) {
            ObjectName name = new ObjectName(in.getLong(), in.getLong(), in.getInt(), in.get() == 1);
            entries.add(new Entry(name, in.getLong(), in.getLong(), in.getLong()));
        }
        return List.copyOf(entries);
    }
}
