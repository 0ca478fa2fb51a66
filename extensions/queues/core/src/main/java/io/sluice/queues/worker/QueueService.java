/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

/** The service that has a node's queues. Protocols find it with {@link io.sluice.node.Node#service}. */
@FunctionalInterface
public interface QueueService {
    Queues queues();
}
