/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.log.SegmentSummary;
import io.sluice.node.directory.DiskSpace;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/** Decides how a node makes room on its disk. It only ever gives up what the store has too. Pure. */
final class DiskPlan {
    /** Freeing ends so many points below the high mark, so that it does not begin again at once. */
    private static final int POINTS_FREED = 10;

    /** Readers need some cache to get on, also on a disk that other files keep above the mark. */
    private static final long CACHE_KEPT_BYTES = 64 << 20;

    /** On a nearly full disk they keep only this part of what is free. */
    private static final int CACHE_PARTS = 4;

    /** Active segments may take this part of the room. The rest is a buffer for the time that the uploads take. */
    private static final int ACTIVE_PARTS = 8;

    /** @param uploaded oldest first */
    record Replica(List<SegmentSummary> uploaded, long activeBytes) {}

    /** @param evicted the first of a replica's uploaded segments */
    record Action(List<SegmentSummary> evicted, boolean roll) {}

    private DiskPlan() {}

    /**
     * How much to free; 0 up to the high mark.
     *
     * @param bytesPerSecond of the producers. Evictions take a moment, so the next second counts as written already
     */
    static long excessBytes(DiskSpace disk, int highPercent, long bytesPerSecond) {
        long used = disk.total() - disk.free() + bytesPerSecond;
        double point = disk.total() / 100.0;
        return used <= point * highPercent ? 0 : used - (long) (point * (highPercent - POINTS_FREED));
    }

    /** What may stay of the cache, which goes first. */
    static long cacheBytes(DiskSpace disk, long excessBytes, long cacheBytes) {
        return Math.max(cacheBytes - excessBytes, Math.min(CACHE_KEPT_BYTES, disk.free() / CACHE_PARTS));
    }

    /** Whether so many bytes that are not in the store could call for a roll. */
    static boolean mayRoll(long pendingBytes, long roomBytes) {
        return pendingBytes > roomBytes / ACTIVE_PARTS;
    }

    /** @return one action for each replica, in their order */
    static List<Action> of(List<Replica> replicas, long excessBytes, long freeBytes) {
        int[] evicted = evictions(replicas, excessBytes);
        BitSet rolled = rolls(replicas, freeBytes);
        return IntStream.range(0, replicas.size())
                .mapToObj(i -> new Action(replicas.get(i).uploaded().subList(0, evicted[i]), rolled.get(i)))
                .toList();
    }

    /** Oldest first across all replicas, but each log loses only its beginning. */
    private static int[] evictions(List<Replica> replicas, long excessBytes) {
        int[] evicted = new int[replicas.size()];
        PriorityQueue<Integer> oldest = new PriorityQueue<>(Comparator.comparingLong(
                i -> replicas.get(i).uploaded().get(evicted[i]).maxTimestampMs()));
        IntStream.range(0, replicas.size())
                .filter(i -> !replicas.get(i).uploaded().isEmpty())
                .forEach(oldest::add);
        for (long left = excessBytes; left > 0 && !oldest.isEmpty(); ) {
            int i = oldest.poll();
            List<SegmentSummary> uploaded = replicas.get(i).uploaded();
            left -= uploaded.get(evicted[i]++).sizeBytes();
            if (evicted[i] < uploaded.size()) {
                oldest.add(i);
            }
        }
        return evicted;
    }

    /**
     * An active segment can't be uploaded. The largest are rolled when all of them together are large beside the room that is
     * free or can be freed. This does not look at the high mark: a roll there would leave the upload too little time, and on a
     * disk that other files keep above it, every check would make tiny segments.
     */
    private static BitSet rolls(List<Replica> replicas, long freeBytes) {
        long active = replicas.stream().mapToLong(Replica::activeBytes).sum();
        long uploaded = replicas.stream()
                .flatMap(replica -> replica.uploaded().stream())
                .mapToLong(SegmentSummary::sizeBytes)
                .sum();
        BitSet rolled = new BitSet();
        if (mayRoll(active, freeBytes + uploaded)) {
            Iterator<Integer> largest = IntStream.range(0, replicas.size())
                    .boxed()
                    .sorted(Comparator.comparingLong(i -> -replicas.get(i).activeBytes()))
                    .iterator();
            for (long left = active; left > active / 2; ) {
                int i = largest.next();
                rolled.set(i);
                left -= replicas.get(i).activeBytes();
            }
        }
        return rolled;
    }
}
