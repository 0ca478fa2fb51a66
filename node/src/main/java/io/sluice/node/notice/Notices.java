/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.notice;

import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.leadership.ReportedReplicas;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.node.Node;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the notices of one node. It looks at every partition that the node leads. */
public final class Notices {
    private static final int SHOWN_MAX = 20;

    private Notices() {}

    /** Those that a client may see, the severe ones first. */
    public static List<Notice> of(Node node, Access access) {
        boolean seesCluster = access.allows(Operation.DESCRIBE, Resource.CLUSTER);
        List<Notice> all = Stream.concat(
                        node.services(NoticeSource.class).flatMap(source -> source.notices(access)),
                        stoppedWrites(node))
                .sorted(Comparator.comparing(Notice::kind))
                // The other kinds tell of backups and groups, and not only of a topic.
                .filter(notice -> seesCluster || notice.kind() == Notice.Kind.WRITES)
                .filter(notice ->
                        notice.topic().isEmpty() || access.allows(Operation.DESCRIBE, Resource.topic(notice.topic())))
                .toList();
        return shortened(all, node.id());
    }

    /** The first ones, and one that counts the others. */
    static List<Notice> shortened(List<Notice> all, int node) {
        if (all.size() <= SHOWN_MAX) {
            return all;
        }
        List<Notice> others = all.subList(SHOWN_MAX - 1, all.size());
        Notice count = new Notice(
                others.getFirst().kind(),
                others.stream().anyMatch(Notice::severe),
                "",
                "node " + node + " has " + others.size() + " more findings",
                "They appear when the others are resolved.");
        return Stream.concat(all.stream().limit(SHOWN_MAX - 1), Stream.of(count))
                .toList();
    }

    private static Stream<Notice> stoppedWrites(Node node) {

        TopicConfigs configs = new TopicConfigs(node.settings());
        Set<Integer> live = node.liveBrokers();
        return node.metadata().topics().values().stream()
                .filter(topic -> lacksReplicas(node, topic, live, configs))
                .map(topic -> new Notice(
                        Notice.Kind.WRITES,
                        true,
                        topic.name(),
                        "writes to " + topic.name()
                                + " have stopped, because fewer replicas are in sync than min.insync.replicas",
                        "Start the missing nodes, or lower that setting."));
    }

    private static boolean lacksReplicas(Node node, TopicInfo topic, Set<Integer> live, TopicConfigs configs) {
        return topic.partitions().stream().anyMatch(partition -> {
            List<Integer> acknowledging = node.leader(topic.id(), partition.partition()) == null
                    ? null
                    : node.inSync(topic.id(), partition.partition());
            ReportedReplicas replicas =
                    acknowledging == null ? null : ReportedReplicas.of(partition, node.id(), live, acknowledging);
            return replicas != null
                    && replicas.underReplicated()
                    && replicas.inSync().size() < configs.minInsyncReplicas(node.metadata(), topic.configs());
        });
    }
}
