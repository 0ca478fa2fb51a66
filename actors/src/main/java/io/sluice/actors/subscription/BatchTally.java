/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Counts the memory of batches that subscriptions hold. A batch counts once, however many hold it. Thread-safe. */
public final class BatchTally {
    private final Function<DecodedBatch, AtomicInteger> holders;
    private final AtomicLong bytes = new AtomicLong();

    BatchTally(Function<DecodedBatch, AtomicInteger> holders) {
        this.holders = holders;
    }

    public void add(DecodedBatch batch) {
        if (holders.apply(batch).getAndIncrement() == 0) {
            bytes.addAndGet(batch.sizeInBytes());
        }
    }

    public void remove(DecodedBatch batch) {
        if (holders.apply(batch).decrementAndGet() == 0) {
            bytes.addAndGet(-batch.sizeInBytes());
        }
    }

    boolean has(DecodedBatch batch) {
        return holders.apply(batch).get() > 0;
    }

    public long bytes() {
        return bytes.get();
    }
}
