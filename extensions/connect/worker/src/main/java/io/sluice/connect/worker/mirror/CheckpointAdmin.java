/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;

/** Lets MirrorMaker copy the offsets of streams groups, which it would leave out without a word. */
public final class CheckpointAdmin extends ForwardingAdmin {
    static final String SETTING = "forwarding.admin.class";

    public CheckpointAdmin(Map<String, Object> settings) {
        super(settings);
    }

    /** Connectors that belong to no mirror behave as they do in Kafka. */
    static Map<String, String> addTo(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        if (settings.containsKey("sluice.mirror")) {
            all.putIfAbsent(SETTING, CheckpointAdmin.class.getName());
        }
        return all;
    }

    /** The client filters by protocol itself. A filter by type would fail with brokers before Kafka 3.8. */
    @Override
    public ListGroupsResult listGroups(ListGroupsOptions options) {
        return super.listGroups(new ListGroupsOptions().withProtocolTypes(Set.of("", "consumer", "streams")));
    }

    /**
     * Calls every group empty. MirrorMaker reads the offsets of an empty group in this cluster, and commits only higher
     * ones. For any other group, also a running one or one that it can't describe, it commits all offsets without
     * comparing. So this only removes commits. Either way, the broker refuses those to a group with members.
     */
    @Override
    public DescribeConsumerGroupsResult describeConsumerGroups(
            Collection<String> groups, DescribeConsumerGroupsOptions options) {
        Map<String, KafkaFuture<ConsumerGroupDescription>> descriptions = new HashMap<>();
        groups.forEach(group -> descriptions.put(group, KafkaFuture.completedFuture(empty(group))));
        return new DescribeConsumerGroupsResult(descriptions);
    }

    private static ConsumerGroupDescription empty(String group) {
        return new ConsumerGroupDescription(
                group,
                true,
                List.of(),
                "",
                GroupType.UNKNOWN,
                GroupState.EMPTY,
                Node.noNode(),
                Set.of(),
                Optional.empty(),
                Optional.empty());
    }
}
