/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

import java.util.ArrayDeque;

/** The average rate over the last samples. The time before the first sample counts as quiet, so a new client may start with a burst. */
public final class RateWindow implements Usage {
    private final int count;
    private final long sampleMs;
    private final ArrayDeque<Sample> samples = new ArrayDeque<>();

    private static final class Sample {
        final long startMs;
        double amount;

        Sample(long startMs) {
            this.startMs = startMs;
        }
    }

    public RateWindow(int count, long sampleMs) {
        this.count = count;
        this.sampleMs = sampleMs;
    }

    @Override
    public synchronized int add(double amount, double rate, long nowMs) {
        if (isIdle(nowMs) || nowMs - samples.getLast().startMs >= sampleMs) {
            samples.addLast(new Sample(nowMs));
        }
        samples.getLast().amount += amount;
        double sum = 0;
        for (Sample sample : samples) {
            sum += sample.amount;
        }
        long windowMs = (count - 1) * sampleMs + (nowMs - samples.getFirst().startMs) % sampleMs;
        return (int) Math.max(0, Math.rint(sum / rate * 1000 - windowMs));
    }

    @Override
    public synchronized boolean isIdle(long nowMs) {
        while (!samples.isEmpty() && nowMs - samples.getFirst().startMs >= count * sampleMs) {
            samples.removeFirst();
        }
        return samples.isEmpty();
    }
}
