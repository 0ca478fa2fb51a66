/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.actors.share.QueueStart;
import io.sluice.actors.share.ShareKey;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The queues that were created and wait for their first worker. That worker may name any topic, so the default
 * retention must keep the records since their creation in all topics.
 */
public interface NewQueues {
    /** The oldest needs all that the others need. The result fails if a coordinator does not answer. */
    CompletableFuture<Optional<String>> oldest();

    /** Where a queue would start in a partition that this node leads. */
    QueueStart start(ShareKey key);
}
