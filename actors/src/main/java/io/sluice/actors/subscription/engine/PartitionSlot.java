/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.subscription.PartitionReader;
import io.sluice.actors.subscription.SubscribedPartition;
import io.sluice.actors.subscription.index.IndexedReader;

/** One partition of a running subscription: who reads it now. On the stream's thread. */
final class PartitionSlot {
    /** Timer: look for the partition again. */
    record LookUp(PartitionSlot slot) {}

    /** Timer: look for data again, for waiting did not help. */
    record Recheck(PartitionSlot slot) {}

    final int index;
    final SubscribedPartition partition;
    final DataWaiter waiter;

    /** It was not there when the subscription began: all of it is new. */
    final boolean added;

    /** Null while it is looked for. */
    PartitionReader reader;

    /** Times in a row that it was looked for. */
    int lookups;

    /** The damage that it waits at; null if there is none. */
    Throwable damage;

    /** It was woken since it has read something. */
    boolean woken;

    /** Progress up to this offset is reported without delay. */
    long urgentUpTo;

    /** It started beyond its end, so the subscriber waits for an event that says where it really is. */
    boolean owesPosition;

    /** A follower cannot tell whether an offset is beyond the end of the log. */
    boolean readsFollower;

    PartitionSlot(int index, SubscribedPartition partition, DataWaiter waiter, boolean added) {
        this.index = index;
        this.partition = partition;
        this.waiter = waiter;
        this.added = added;
    }

    void await(long offset) {
        if (reader instanceof IndexedReader indexed) {
            indexed.reportProgressUpTo(urgentUpTo);
        }
        reader.await(waiter, offset);
    }

    boolean readsIndex() {
        return reader instanceof IndexedReader indexed && indexed.readsIndex();
    }

    boolean defersProgress() {
        return reader instanceof IndexedReader indexed && indexed.defersProgress();
    }

    /** Lets go of the reader. */
    void close() {
        if (reader != null) {
            reader.close(waiter);
            reader = null;
        }
    }
}
