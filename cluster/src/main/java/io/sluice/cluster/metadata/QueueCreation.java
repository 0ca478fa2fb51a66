/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time at which a queue was created. A client creates one with its settings, but only its first worker names its topics.
 * The jobs between both must reach it.
 */
public final class QueueCreation {
    private QueueCreation() {}

    public static Optional<Long> of(Map<String, String> groupConfigs) {
        return Marks.of(groupConfigs, Marks.QUEUE_CREATED).stream().findFirst().map(Long::valueOf);
    }

    public static boolean isSetting(String key) {
        return key.startsWith("share.") || key.startsWith("errors.");
    }

    /** Adds the mark to a change that gives a queue its first setting, or that creates one with none. */
    public static ConfigChange marked(ConfigChange change, MetadataImage image, long nowMs) {
        boolean ofQueue = (change.ops().isEmpty() && !change.replaceAll())
                || change.ops().stream()
                        .anyMatch(op -> op.operation() == Controller.Operation.SET && isSetting(op.key()));
        if (change.type() != Controller.ResourceType.GROUP
                || !ofQueue
                || of(image.groupConfig(change.name())).isPresent()) {
            return change;
        }
        var mark = new ConfigOp(Marks.QUEUE_CREATED, Controller.Operation.MARK, Long.toString(nowMs));
        return new ConfigChange(
                change.type(),
                change.name(),
                change.replaceAll(),
                Stream.concat(change.ops().stream(), Stream.of(mark)).toList());
    }

    /** A queue whose progress is deleted must not begin at its creation again, or its jobs would run twice. */
    public static ConfigChange forgotten(String group) {
        var op = new ConfigOp(Marks.QUEUE_CREATED, Controller.Operation.UNMARK, null);
        return new ConfigChange(Controller.ResourceType.GROUP, group, false, List.of(op));
    }
}
