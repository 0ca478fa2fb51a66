/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.cluster.config.DeadLetterTopics;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.Map;
import java.util.Objects;

/**
 * The right that a client needs to name a dead-letter topic, besides ALTER_CONFIGS on the group. The broker writes that topic
 * for it, which would otherwise be a way around WRITE.
 */
public final class DeadLetterRights {
    public static final String DENIAL = "Dead letters need the right WRITE on the dead-letter topic.";

    private DeadLetterRights() {}

    /**
     * Decides on a change of a group's settings.
     *
     * @param action the API or route, for the audit log
     * @param changes the new values by key; null resets one
     */
    public static boolean allow(Access access, String action, Map<String, String> changes) {
        String topic = Objects.requireNonNullElse(changes.get(DeadLetterTopics.NAME), "")
                .trim();
        return topic.isEmpty() || access.check(action, Operation.WRITE, Resource.topic(topic));
    }
}
