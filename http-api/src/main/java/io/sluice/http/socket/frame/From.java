/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import io.sluice.actors.subscription.StartPosition;

/** Where a subscription begins, as its client says it. */
public sealed interface From {
    default boolean isSnapshot() {
        return this instanceof At at && at.position() instanceof StartPosition.Snapshot;
    }

    /** A place in the log, or a snapshot. */
    record At(StartPosition position) implements From {}

    /**
     * The offsets that a consumer group has committed, as a member of it.
     *
     * @param otherwise for partitions without one
     * @param autoCommit what was delivered is committed now and then; else {@code commit} frames do
     */
    record Group(String group, StartPosition otherwise, boolean autoCommit) implements From {}

    /**
     * A work queue: the records that a share group locks for this subscription.
     *
     * @param autoAccept whether the server accepts the records that it sends
     */
    record Share(String group, boolean autoAccept) implements From {}
}
