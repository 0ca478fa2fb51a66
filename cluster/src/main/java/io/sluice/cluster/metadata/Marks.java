/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.cluster.metadata.Controller.ConfigOp;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the nodes note among the stored settings of a topic or group. In this way it reaches snapshots and backups. Marks are not
 * in the catalog, so clients neither see, change nor copy them. The value of each is a list.
 */
public final class Marks {
    /** See {@link DefaultReplicas}. */
    static final String FOLLOWS_CLUSTER = "sluice.replicas.follow";

    /** The topics whose dead letters a topic has got. Its readers need the right to read them all. */
    public static final String DEAD_LETTERS_OF = "sluice.dead.letters.of";

    /** The nodes have created the topic for dead letters, so the right to read their sources is enough. */
    public static final String DEAD_LETTERS_ONLY = "sluice.dead.letters.only";

    /** When a queue got its first settings, in milliseconds since 1970. */
    public static final String QUEUE_CREATED = "sluice.queue.created.ms";

    private static final Set<String> ALL = Set.of(FOLLOWS_CLUSTER, DEAD_LETTERS_OF, DEAD_LETTERS_ONLY, QUEUE_CREATED);

    private Marks() {}

    public static List<String> of(Map<String, String> configs, String mark) {
        return configs.containsKey(mark) ? List.of(configs.get(mark).split(",")) : List.of();
    }

    /** The settings that a client may see, by name. */
    public static Map<String, String> without(Map<String, String> configs) {
        Map<String, String> settings = new TreeMap<>(configs);
        settings.keySet().removeAll(ALL);
        return settings;
    }

    public static boolean isChangedBy(ConfigOp op) {
        return op.operation() == Controller.Operation.MARK || op.operation() == Controller.Operation.UNMARK;
    }

    /** The new settings of a resource, with its earlier marks as these operations leave them. */
    public static Map<String, String> kept(Map<String, String> before, Map<String, String> after, List<ConfigOp> ops) {
        Map<String, String> configs = without(after);
        ALL.stream().filter(before::containsKey).forEach(mark -> configs.put(mark, before.get(mark)));
        for (ConfigOp op : ops) {
            if (op.operation() == Controller.Operation.UNMARK) {
                configs.remove(op.key());
            } else if (op.operation() == Controller.Operation.MARK
                    && !of(configs, op.key()).contains(op.value())) {
                configs.merge(op.key(), op.value(), (list, value) -> list + "," + value);
            }
        }
        return configs;
    }
}
