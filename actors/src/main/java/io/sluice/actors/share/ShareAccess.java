/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import java.util.concurrent.CompletableFuture;

/** Reaches share partitions from any node. Thread-safe; nothing blocks. */
public interface ShareAccess {
    /**
     * Sends a request to the leader of its partition, once. The requests of one thread arrive in order.
     *
     * @return completes on any thread, and never with an exception; cancel it to abandon a {@link ShareRequest.Await}
     */
    <R extends ShareResponse> CompletableFuture<R> ask(ShareRequest<R> request, int timeoutMs);
}
