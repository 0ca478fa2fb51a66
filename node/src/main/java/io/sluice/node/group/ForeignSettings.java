/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupType;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.config.IneffectiveSettings;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Finds a setting that is meant for another type of group. A group becomes a queue, or ceases to be one, only by its deletion. */
public final class ForeignSettings {
    private static final int TIMEOUT_MS = 2_000;

    private ForeignSettings() {}

    /** Empty also if the group does not exist yet, or its coordinator cannot tell. */
    public static CompletableFuture<Optional<String>> problem(Node node, ConfigChange change) {
        String group = change.name();
        Map<String, String> set = new TreeMap<>(IneffectiveSettings.setBy(change.ops()));
        // Tools write back all that they have read, which is no change.
        Map<String, String> inForce =
                new GroupConfigs(node.settings()).of(node.metadata(), group).values();
        set.entrySet().removeIf(each -> each.getValue().equals(inForce.get(each.getKey())));
        Set<String> keys = set.keySet();
        Optional<String> ofQueue =
                keys.stream().filter(ForeignSettings::isOfQueue).findFirst();
        Optional<String> ofOthers = keys.stream()
                .filter(key -> key.startsWith("consumer.") || key.startsWith("streams."))
                .findFirst();
        // Without the topic of the coordinators there is no group, and asking would create that topic.
        if (keys.isEmpty()
                || node.metadata().topic(InternalTopic.CONSUMER_OFFSETS.topic()).isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        GroupAccess groups = node.groupAccess();
        return groups.ask(new GroupRequest.DescribeEpochGroup(group, GroupType.SHARE), TIMEOUT_MS)
                .thenCombine(groups.ask(new GroupRequest.Describe(group), TIMEOUT_MS), (queue, other) -> {
                    if (queue.error() == ErrorCode.NONE) {
                        return ofOthers.map(key -> key + ": has no effect, because the group is a queue");
                    }
                    return ofQueue.filter(key -> other.error() == ErrorCode.NONE)
                            .map(key -> key + ": has no effect, because the group is no queue");
                });
    }

    private static boolean isOfQueue(String key) {
        return key.startsWith("share.") || key.startsWith("errors.deadletterqueue.");
    }
}
