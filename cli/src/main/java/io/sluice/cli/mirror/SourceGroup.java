/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.actors.group.GroupSettings;
import io.sluice.cli.connection.CommandFailure;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The group in which a mirror tells another Sluice how far it has come, so that the default retention there waits for it. */
record SourceGroup(String name) {
    /** The setting of the connector that makes the worker commit to the group. */
    static final String SETTING = ConnectorSettings.MIRROR + ".group";

    /** Mirrors of one name in several clusters need a group each. */
    static SourceGroup of(String mirror, Cluster here) {
        return new SourceGroup(GroupSettings.MIRROR_GROUPS + mirror + "-" + here.id());
    }

    /** Holds all records of these topics until the worker's first commit, and none of others. Returns notes for the user. */
    List<String> begin(Cluster source, Collection<Topic> topics) {
        Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
        source.starts(Topic.partitionsOf(topics))
                .forEach((partition, start) -> starts.put(partition, new OffsetAndMetadata(start)));
        try {
            source.deleteGroupIfPresent(name);
            if (!starts.isEmpty()) {
                source.commit(name, starts);
            }
            return List.of();
        } catch (CommandFailure e) {
            return List.of("the source's retention may not wait for this mirror (" + e.getMessage()
                    + "); allow its user READ and DELETE on the group " + name);
        }
    }

    /** Returns notes for the user. */
    List<String> end(Cluster source) {
        try {
            source.deleteGroupIfPresent(name);
            return List.of();
        } catch (CommandFailure e) {
            return List.of(reminder());
        }
    }

    String reminder() {
        return "The source keeps records for this mirror until you run there: sluice groups delete " + name + " --yes";
    }
}
