/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.share.queue;

/** The service that has a node's queues. Protocols find it with {@link io.sluice.cluster.Node#service}. */
@FunctionalInterface
public interface QueueService {
    Queues queues();
}
