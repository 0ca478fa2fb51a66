/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import io.sluice.bench.measure.Figures;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Notes who reads each partition and when, to tell the pauses of partitions that move from those of partitions that stay. */
final class Pauses {
    static final int PARTITIONS = 12;

    private final String label;
    private final Object[] owners = new Object[PARTITIONS];
    private final long[] lastReadNs = new long[PARTITIONS];
    private final long[] longestGapNs = new long[PARTITIONS];
    private final int[] revocations = new int[PARTITIONS];

    Pauses(String label) {
        this.label = label;
    }

    /** Makes a change, watches what follows, and prints the figures. */
    void phase(String name, int seconds, Runnable change) throws InterruptedException {
        Object[] before = reset();
        change.run();
        TimeUnit.SECONDS.sleep(seconds);
        report(name, before);
    }

    private synchronized Object[] reset() {
        Arrays.fill(longestGapNs, 0);
        Arrays.fill(revocations, 0);
        return owners.clone();
    }

    private synchronized void report(String phase, Object[] before) {
        int[] kept = IntStream.range(0, PARTITIONS)
                .filter(p -> owners[p] == before[p])
                .toArray();
        int[] moved = IntStream.range(0, PARTITIONS)
                .filter(p -> owners[p] != before[p])
                .toArray();
        new Figures(label, phase)
                .with("kept", kept.length)
                .with(
                        "kept_revocations",
                        IntStream.of(kept).map(p -> revocations[p]).sum())
                .with("kept_gap_ms", longestGapMs(kept))
                .with("moved", moved.length)
                .with("moved_gap_ms", longestGapMs(moved))
                .print();
    }

    /** Includes a gap that has not ended. */
    private double longestGapMs(int[] partitions) {
        return IntStream.of(partitions)
                        .mapToLong(p -> Math.max(longestGapNs[p], System.nanoTime() - lastReadNs[p]))
                        .max()
                        .orElse(0)
                / 1e6;
    }

    synchronized void read(Object reader, int partition) {
        long now = System.nanoTime();
        longestGapNs[partition] = Math.max(longestGapNs[partition], now - lastReadNs[partition]);
        lastReadNs[partition] = now;
        owners[partition] = reader;
    }

    synchronized void revoked(int partition) {
        revocations[partition]++;
    }
}
