/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.actors.group.streams.Topology.Subtopology;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Lets the code of consumer groups treat tasks as partitions. Each subtopology has two imaginary topics, one for its active tasks and one for its
 * standbys. Their ids differ in the last bit, and are never stored.
 */
public final class TaskTopics {
    private TaskTopics() {}

    public static UUID active(String subtopologyId) {
        UUID hash = UUID.nameUUIDFromBytes(subtopologyId.getBytes(UTF_8));
        return isActive(hash) ? hash : otherRole(hash);
    }

    public static UUID standby(String subtopologyId) {
        return otherRole(active(subtopologyId));
    }

    public static boolean isActive(UUID id) {
        return (id.getLeastSignificantBits() & 1) == 0;
    }

    public static UUID otherRole(UUID id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() ^ 1);
    }

    /** The subtopology id of each imaginary topic. */
    public static Map<UUID, String> names(Topology topology) {
        Map<UUID, String> names = new HashMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            UUID active = active(subtopology.id());
            names.put(active, subtopology.id());
            names.put(otherRole(active), subtopology.id());
        }
        return Collections.unmodifiableMap(names);
    }
}
