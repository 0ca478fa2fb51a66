/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.queues.worker.Ack;
import java.util.List;
import java.util.OptionalLong;

/** What a client may say. Every frame names its subscription by an id that the client chose. */
public sealed interface ClientFrame {
    String id();

    /**
     * Begin a subscription.
     *
     * @param filter an expression; null for every record
     * @param credit the first grant
     * @param caughtUp whether the client is told when it has caught up; always with a snapshot
     */
    record Subscribe(
            String id,
            List<TopicSelection> topics,
            From from,
            String filter,
            Projection projection,
            SlowReaderPolicy policy,
            Isolation isolation,
            Grant credit,
            boolean caughtUp)
            implements ClientFrame {}

    /**
     * Begins a live query or a lookup.
     *
     * @param request as {@link io.sluice.http.query.QuerySource} takes it
     */
    record Query(String id, ObjectNode request, OptionalLong position, Grant credit) implements ClientFrame {}

    /** More may be sent. */
    record Credit(String id, Grant grant) implements ClientFrame {}

    /** Everything before these positions is done with. */
    record Commit(String id, Positions positions) implements ClientFrame {}

    /** Go on at these positions; partitions that are not named go on where they are. */
    record Seek(String id, Positions positions) implements ClientFrame {}

    /** Settles or renews records of a queue. */
    record Acknowledge(String id, Ack ack) implements ClientFrame {}

    record Pause(String id) implements ClientFrame {}

    record Resume(String id) implements ClientFrame {}

    /** @param restUnused of a worker: no program has got the records that it has not acknowledged */
    record Unsubscribe(String id, boolean restUnused) implements ClientFrame {}

    /**
     * Credit for records and bytes.
     *
     * @param bytes null if the client does not count bytes
     */
    record Grant(long records, Long bytes) {
        /** Nothing yet. */
        public static final Grant NONE = new Grant(0, null);
    }
}
