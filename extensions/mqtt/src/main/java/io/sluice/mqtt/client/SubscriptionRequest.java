/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.client;

import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.state.Subscription;
import java.util.Map;

/**
 * One filter of a SUBSCRIBE, as the client has sent it.
 *
 * @param retainHandling 0 for retained messages always, 1 only if the subscription is new, 2 never
 * @param identifier 0 for none
 */
public record SubscriptionRequest(
        String name, int qos, boolean noLocal, boolean retainAsPublished, int retainHandling, int identifier) {
    /** @throws IllegalArgumentException if the filter or the name of the share is invalid */
    Subscription toSubscription(boolean exists) {
        if (!name.startsWith(Subscription.SHARE_PREFIX)) {
            String retainedAfter = retainHandling == 0 || (retainHandling == 1 && !exists) ? "" : null;
            return new Subscription(
                    null, new TopicFilter(name), qos, noLocal, retainAsPublished, identifier, Map.of(), retainedAfter);
        }
        int slash = name.indexOf('/', Subscription.SHARE_PREFIX.length());
        String share = slash < 0 ? "" : name.substring(Subscription.SHARE_PREFIX.length(), slash);
        if (!TopicFilter.isTopicName(share)) {
            throw new IllegalArgumentException("A shared subscription has the form $share/NAME/FILTER.");
        }
        TopicFilter filter = new TopicFilter(name.substring(slash + 1));
        return new Subscription(share, filter, Math.min(qos, 1), false, retainAsPublished, identifier, Map.of(), null);
    }
}
