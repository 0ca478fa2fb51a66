/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

/** For work that comes in rare, large pieces: the bucket may be overdrawn, and the debt is paid off in full. */
public final class TokenBucket implements Usage {
    private final long burstMs;
    private double taken;
    private double lastRate;
    private long lastMs;

    public TokenBucket(long burstMs) {
        this.burstMs = burstMs;
    }

    @Override
    public synchronized int add(double amount, double rate, long nowMs) {
        lastRate = rate;
        taken = takenAt(nowMs) + amount;
        lastMs = nowMs;
        return (int) Math.max(0, Math.rint(taken / rate * 1000 - burstMs));
    }

    @Override
    public synchronized boolean isIdle(long nowMs) {
        return takenAt(nowMs) == 0;
    }

    private double takenAt(long nowMs) {
        return Math.max(0, taken - lastRate * Math.max(0, nowMs - lastMs) / 1000);
    }
}
