/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import java.util.function.Consumer;

/** One connection's membership in a shared subscription. All calls, in both directions, are on the connection's thread. */
public interface SharedSubscription {
    /** Joins shared subscriptions for one connection. */
    @FunctionalInterface
    interface Joiner {
        /**
         * No callback runs within this call, or after {@link #close}.
         *
         * @param started called once: with success when every later message will reach the group, or with a code for SUBACK
         * @param available called when {@link #poll} has returned null, and now has a message
         * @param failed called if the membership ends by itself after it has started, with a code for DISCONNECT
         */
        SharedSubscription join(
                String shareName,
                TopicFilter filter,
                Consumer<Reason> started,
                Runnable available,
                Consumer<Reason> failed);
    }

    /** A matching message that is locked for this member. At most one of the three results is given. */
    interface Lease {
        StoredMessage message();

        /** Ends the use of {@link #message}, so that a client that acknowledges nothing holds no messages. */
        void dropMessage();

        void accept();

        /** Nobody gets it again. */
        void reject();

        /** Another member may get it. */
        void release();
    }

    /** The next message, or null. The member asks for records only while the connection polls. */
    Lease poll();

    /** Leaves the group, after the results so far have been sent. All other leases are released. */
    void close();
}
