/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the memory of batches that subscriptions hold. A batch counts once, however many hold it. Thread-safe. */
public final class BatchTally {
    private final AtomicLong bytes = new AtomicLong();

    public void add(DecodedBatch batch) {
        if (batch.waitingFor.getAndIncrement() == 0) {
            bytes.addAndGet(batch.sizeInBytes());
        }
    }

    public void remove(DecodedBatch batch) {
        if (batch.waitingFor.decrementAndGet() == 0) {
            bytes.addAndGet(-batch.sizeInBytes());
        }
    }

    public long bytes() {
        return bytes.get();
    }
}
