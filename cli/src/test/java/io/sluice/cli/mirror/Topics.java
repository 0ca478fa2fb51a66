/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/** Topics as the two clusters describe them. */
final class Topics {
    static final Uuid ID = new Uuid(7, 7);

    private static final Map<String, String> DEFAULTS = Map.of(
            "retention.ms", "604800000",
            "min.insync.replicas", "1",
            "max.message.bytes", "1048588",
            "segment.bytes", "1073741824",
            "remote.storage.enable", "false",
            "leader.replication.throttled.replicas", "",
            "message.timestamp.type", "CreateTime",
            "message.timestamp.before.max.ms", Long.toString(Long.MAX_VALUE),
            "message.timestamp.after.max.ms", "3600000");

    private Topics() {}

    /** @param settings {@code KEY=VALUE} is set on the topic, {@code broker KEY=VALUE} on the broker, and {@code KEY} alone is unknown there */
    static Topic orders(int partitions, int replicas, String... settings) {
        Map<String, String> values = new TreeMap<>(DEFAULTS);
        Set<String> own = new HashSet<>();
        Set<String> defaults = new HashSet<>(DEFAULTS.keySet());
        for (String setting : settings) {
            String[] parts = setting.replace("broker ", "").split("=", 2);
            values.compute(parts[0], (key, old) -> parts.length == 2 ? parts[1] : null);
            defaults.remove(parts[0]);
            if (!setting.startsWith("broker ")) {
                own.add(parts[0]);
            }
        }
        return new Topic("orders", ID, partitions, replicas, values, own, defaults);
    }
}
