/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.core.DeliveryWindow;

/** What one window contributes to the gauges of its node. */
final class WindowGauges {
    private final ShareMetrics metrics;
    private long memoryBytes;
    private long acquired;
    private long delayed;
    private long full;

    WindowGauges(ShareMetrics metrics) {
        this.metrics = metrics;
    }

    void update(DeliveryWindow window) {
        set(
                window.memoryBytes(),
                window.acquired(),
                window.delays().records(),
                window.nextOffset() == DeliveryWindow.NONE ? 1 : 0);
    }

    void clear() {
        set(0, 0, 0, 0);
    }

    private void set(long newMemoryBytes, long newAcquired, long newDelayed, long newFull) {
        metrics.memoryBytes.add(newMemoryBytes - memoryBytes);
        metrics.acquired.add(newAcquired - acquired);
        metrics.delayed.add(newDelayed - delayed);
        metrics.fullWindows.add(newFull - full);
        memoryBytes = newMemoryBytes;
        acquired = newAcquired;
        delayed = newDelayed;
        full = newFull;
    }
}
