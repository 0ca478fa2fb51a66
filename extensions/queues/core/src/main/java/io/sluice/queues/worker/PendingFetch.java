/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.subscription.SubscriptionException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A worker's request for records. It waits at all its topics, and one partition at a time tries to serve it. Guarded by the {@link SharedMember}. */
final class PendingFetch {
    /** What a partition has locked. */
    record Granted(MemberTopic.Partition partition, ShareResponse.Acquired acquired) {}

    final Worker worker;
    final List<MemberTopic> topics;
    final int maxRecords;
    final int maxBytes;
    final int lockMs;

    /** Null if the fetch was withdrawn. Completed under the member's monitor, so dependent work must be asynchronous. */
    final CompletableFuture<Granted> result = new CompletableFuture<>();

    boolean acquiring;
    boolean withdrawn;

    PendingFetch(Worker worker, List<MemberTopic> topics, int maxRecords, int maxBytes, int lockMs) {
        this.worker = worker;
        this.topics = topics;
        this.maxRecords = maxRecords;
        this.maxBytes = maxBytes;
        this.lockMs = lockMs;
    }

    void dequeue() {
        topics.forEach(topic -> topic.remove(this));
    }

    void fail(SubscriptionException failure) {
        dequeue();
        result.completeExceptionally(failure);
    }
}
