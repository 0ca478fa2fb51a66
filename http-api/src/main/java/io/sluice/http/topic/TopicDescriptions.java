/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.subscription.TopicIds;
import io.sluice.cluster.config.ConfigResolver;
import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.leadership.ReportedReplicas;
import io.sluice.cluster.metadata.Marks;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.route.Caller;
import io.sluice.log.LogView;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Topics as responses show them: maps and lists, in the order in which they are written. */
final class TopicDescriptions {
    private static final String IN_SYNC = "inSync";

    private final Node node;
    private final ConfigResolver resolver;

    TopicDescriptions(Node node) {
        this.node = node;
        this.resolver = new ConfigResolver(node.settings());
    }

    /** One topic of a list. */
    static Map<String, Object> summary(TopicInfo topic) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("name", topic.name());
        summary.put("id", TopicIds.text(topic.id()));
        summary.put("internal", topic.internal());
        summary.put("partitions", topic.partitions().size());
        summary.put("replicas", replicas(topic));
        return summary;
    }

    private static int replicas(TopicInfo topic) {
        return topic.partitions().isEmpty()
                ? 0
                : topic.partitions().get(0).expected().size();
    }

    /** @param allConfigs every key with its value and where that comes from; else what is set for the topic itself */
    Map<String, Object> describe(Caller caller, MetadataImage image, TopicInfo topic, boolean allConfigs) {
        Map<String, Object> description = new LinkedHashMap<>();
        description.put("name", topic.name());
        description.put("id", TopicIds.text(topic.id()));
        description.put("internal", topic.internal());
        description.put("replicas", replicas(topic));
        long moving =
                topic.partitions().stream().filter(PartitionInfo::isMoving).count();
        if (moving > 0) {
            description.put("partitionsMoving", moving);
        }
        Set<Integer> live = node.liveBrokers();
        description.put(
                "partitions",
                topic.partitions().stream()
                        .map(partition -> describe(topic, partition, live))
                        .toList());
        Resource resource = Resource.topic(topic.name());
        if (caller.may(Operation.DESCRIBE_CONFIGS, resource)) {
            description.put("configs", allConfigs ? configs(image, topic) : Marks.without(topic.configs()));
        }
        caller.addOperations(resource, description);
        return description;
    }

    /** The partitions of a description. */
    @SuppressWarnings("unchecked")
    static List<Map<String, Object>> partitions(Map<String, Object> description) {
        return (List<Map<String, Object>>) description.get("partitions");
    }

    /** Whether each partition has a leader, with all replicas in sync where that is told: a node without HTTP tells nothing. */
    static boolean isInSync(Map<String, Object> description) {
        return partitions(description).stream()
                .allMatch(partition -> partition.get("leader") != null
                        && (!partition.containsKey(IN_SYNC)
                                || size(partition.get(IN_SYNC)) >= size(partition.get("replicas"))));
    }

    /** @param list of this node, or in the JSON of another */
    private static int size(Object list) {
        return list instanceof JsonNode json ? json.size() : list instanceof List<?> here ? here.size() : 0;
    }

    private Map<String, Object> describe(TopicInfo topic, PartitionInfo partition, Set<Integer> live) {
        Leadership leadership = node.leadership(topic.id(), partition.partition());
        ReportedReplicas reported = ReportedReplicas.of(
                partition, leadership.brokerId(), live, node.inSync(topic.id(), partition.partition()));
        List<Integer> replicas = reported.replicas();
        Map<String, Object> description = new LinkedHashMap<>();
        description.put("partition", partition.partition());
        description.put("leader", leadership.brokerId() < 0 ? null : leadership.brokerId());
        description.put("epoch", leadership.brokerId() < 0 ? null : leadership.leaderEpoch());
        description.put("replicas", replicas);
        description.put(
                "offline", replicas.stream().filter(id -> !live.contains(id)).toList());
        PartitionHandle handle = node.leader(topic.id(), partition.partition());
        if (handle != null) {
            description.put(IN_SYNC, reported.inSync());
            LogView view = handle.view();
            description.put("offsets", offsets(view));
            description.put("bytes", view.sizeBytes());
            if (view.tier().isTiered()) {
                description.put("tier", TierSizes.of(view));
            }
        }
        return description;
    }

    private static Map<String, Object> offsets(LogView view) {
        Map<String, Object> offsets = new LinkedHashMap<>();
        offsets.put("start", view.logStartOffset());
        if (view.tier().isTiered()) {
            offsets.put("localStart", view.localStartOffset());
            offsets.put("tieredEnd", Math.max(view.tier().endOffset(), view.logStartOffset()));
        }
        offsets.put("highWatermark", view.highWatermark());
        offsets.put("lastStable", view.lastStableOffset());
        offsets.put("end", view.logEndOffset());
        return offsets;
    }

    private List<Map<String, Object>> configs(MetadataImage image, TopicInfo topic) {
        return resolver.topic(image, topic.configs(), topic.assignedReplicas()).stream()
                .map(ConfigJson::of)
                .toList();
    }
}
