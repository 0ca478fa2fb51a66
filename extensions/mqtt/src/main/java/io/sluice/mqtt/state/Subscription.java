/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.state;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.TopicFilter;
import java.util.Map;

/**
 * One filter of a session, with its options.
 *
 * @param shareName null unless the subscription is shared
 * @param identifier 0 for none
 * @param since where it begins in the partitions in which the session had older messages to deliver
 * @param retainedAfter the topic of the last retained message that was sent for it, or the empty string before the first;
 *     null if no more are due
 */
public record Subscription(
        String shareName,
        TopicFilter filter,
        int qos,
        boolean noLocal,
        boolean retainAsPublished,
        int identifier,
        Map<PartitionId, Long> since,
        String retainedAfter) {
    public static final String SHARE_PREFIX = "$share/";

    /** The filter as the client has written it. */
    public String name() {
        return shareName == null ? filter.text() : SHARE_PREFIX + shareName + "/" + filter.text();
    }

    public boolean isShared() {
        return shareName != null;
    }

    /** Whether its messages wait for a client that is offline. Those of a shared subscription wait in its group. */
    public boolean keepsMessages() {
        return qos > 0 && !isShared();
    }

    public Subscription with(Map<PartitionId, Long> newSince, String newRetainedAfter) {
        return new Subscription(
                shareName, filter, qos, noLocal, retainAsPublished, identifier, newSince, newRetainedAfter);
    }
}
