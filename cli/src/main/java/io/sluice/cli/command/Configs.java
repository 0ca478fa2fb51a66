/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** The settings of a topic or a group. */
record Configs(Connection connection, Admin admin, ConfigResource resource, ConfigEntry.ConfigSource own) {
    static Configs ofTopic(Connection connection, Admin admin, String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return new Configs(connection, admin, resource, ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
    }

    static Configs ofGroup(Connection connection, Admin admin, String group) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        return new Configs(connection, admin, resource, ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG);
    }

    /** The changes that a command line asks for; either argument may be null. */
    static List<AlterConfigOp> changes(Map<String, String> set, List<String> unset) {
        List<AlterConfigOp> changes = new ArrayList<>();
        if (set != null) {
            set.forEach((key, value) ->
                    changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        }
        if (unset != null) {
            unset.forEach(
                    key -> changes.add(new AlterConfigOp(new ConfigEntry(key, null), AlterConfigOp.OpType.DELETE)));
        }
        return changes;
    }

    /** Makes all of the changes or none, and returns the settings that then differ from the defaults. */
    Map<String, String> alter(List<AlterConfigOp> changes) throws Exception {
        if (!changes.isEmpty()) {
            connection.await(
                    admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
        }
        Map<String, String> values = describe(false);
        // The node that describes them may not know of the changes yet. A null value removes its key.
        changes.stream()
                .map(AlterConfigOp::configEntry)
                .forEach(entry -> values.compute(entry.name(), (key, old) -> entry.value()));
        return values;
    }

    /** @param all also those that have their default value */
    Map<String, String> describe(boolean all) throws Exception {
        Config config =
                connection.await(admin.describeConfigs(List.of(resource)).all()).get(resource);
        Map<String, String> values = new TreeMap<>();
        for (ConfigEntry entry : config.entries()) {
            if (all || entry.source() == own) {
                values.put(entry.name(), entry.isSensitive() ? "(hidden)" : entry.value());
            }
        }
        return values;
    }
}
