/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.leadership.ReportedReplicas;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.PossibleLoss;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Json;
import io.sluice.http.topic.TierSizes;
import io.sluice.log.LogView;
import io.sluice.log.OffsetJumps;
import io.sluice.node.Node;
import io.sluice.node.notice.Notice;
import io.sluice.node.notice.Notices;
import io.sluice.node.retention.DefaultRetention;
import io.sluice.node.retention.Holdup;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Sums over all partitions of the cluster, in an answer whose size does not grow with them. Every node knows which
 * partitions have no leader or an offline replica. Only a leader knows offsets, sizes and slow replicas, so the other
 * nodes add theirs. Internal topics count only as trouble. Not thread-safe.
 */
final class Totals {
    /** Names of topics in trouble; the counts beside them are complete. */
    static final int TROUBLED_MAX = 1_000;

    private final SortedSet<String> leaderlessTopics = new TreeSet<>();
    private final SortedSet<String> underReplicatedTopics = new TreeSet<>();
    private final List<Map<String, Object>> possibleLosses = new ArrayList<>();
    private final List<Holdup> holdups = new ArrayList<>();
    private final Set<Notice> notices = new LinkedHashSet<>();
    private long topics;
    private long partitions;
    private long leaderless;
    private long underReplicated;
    private long counted;
    private long records;
    private long written;
    private long bytes;
    private TierSizes tier;

    private Totals() {}

    /**
     * What this node knows. A caller without DESCRIBE on the cluster gets the sums of the topics that it may describe.
     *
     * @param forwarded another node asks, which has counted what every node knows
     */
    static Totals of(Node node, Caller caller, boolean forwarded) {
        Totals totals = new Totals();
        Set<Integer> live = node.liveBrokers();
        boolean all = caller.may(Operation.DESCRIBE, Resource.CLUSTER);
        for (TopicInfo topic : node.metadata().topics().values()) {
            if (all || mayDescribe(caller, topic.name())) {
                totals.addLed(node, topic, live);
                if (!forwarded) {
                    totals.addMetadata(node, topic, live);
                }
            }
        }
        if (!forwarded) {
            totals.addLosses(node.metadata(), caller);
        }
        node.findService(DefaultRetention.class)
                .ifPresent(retention -> totals.holdups.addAll(retention.holdups(caller.access())));
        totals.notices.addAll(Notices.of(node, caller.access()));
        totals.leaderlessTopics.removeIf(name -> !mayDescribe(caller, name));
        totals.underReplicatedTopics.removeIf(name -> !mayDescribe(caller, name));
        return totals;
    }

    private static boolean mayDescribe(Caller caller, String topic) {
        return caller.may(Operation.DESCRIBE, Resource.topic(topic));
    }

    private void addLosses(MetadataImage image, Caller caller) {
        for (PossibleLoss loss : image.possibleLosses()) {
            image.topic(loss.topicId())
                    .filter(topic -> mayDescribe(caller, topic.name()))
                    .ifPresent(
                            topic -> possibleLosses.add(Map.of("topic", topic.name(), "partition", loss.partition())));
        }
    }

    private void addMetadata(Node node, TopicInfo topic, Set<Integer> live) {
        if (!InternalTopics.isShownAsInternal(topic.name())) {
            topics++;
            partitions += topic.partitions().size();
        }
        for (PartitionInfo partition : topic.partitions()) {
            int leader = node.leadership(topic.id(), partition.partition()).brokerId();
            if (!live.contains(leader)) {
                leaderless++;
                leaderlessTopics.add(topic.name());
            }
            if (ReportedReplicas.of(partition, -1, live, null).underReplicated()) {
                addUnderReplicated(topic);
            }
        }
    }

    private void addLed(Node node, TopicInfo topic, Set<Integer> live) {
        for (PartitionInfo partition : topic.partitions()) {
            PartitionHandle leader = node.leader(topic.id(), partition.partition());
            List<Integer> inSync = leader == null ? null : node.inSync(topic.id(), partition.partition());
            if (inSync == null) {
                continue;
            }
            // With a replica that is offline or has no vote, it is counted from the metadata.
            if (ReportedReplicas.of(partition, -1, live, inSync).underReplicated()
                    && !ReportedReplicas.of(partition, -1, live, null).underReplicated()) {
                addUnderReplicated(topic);
            }
            if (!InternalTopics.isShownAsInternal(topic.name())) {
                LogView view = leader.view();
                counted++;
                records += OffsetJumps.between(view.logStartOffset(), view.highWatermark());
                written += view.highWatermark();
                bytes += view.sizeBytes();
                tier = TierSizes.sum(tier, TierSizes.of(view));
            }
        }
    }

    private void addUnderReplicated(TopicInfo topic) {
        underReplicated++;
        underReplicatedTopics.add(topic.name());
    }

    /** Adds what another node has answered to a forwarded request. */
    void add(JsonNode other) {
        underReplicated += other.path("underReplicated").asLong();
        counted += other.path("counted").asLong();
        records += other.path("records").asLong();
        written += other.path("written").asLong();
        bytes += other.path("bytes").asLong();
        if (other.has("tier")) {
            JsonNode sizes = other.get("tier");
            tier = TierSizes.sum(
                    tier,
                    new TierSizes(
                            sizes.path("bytes").asLong(),
                            sizes.path("pendingBytes").asLong()));
        }
        other.path("holdups")
                .forEach(one -> holdups.add(new Holdup(
                        one.path("reader").asText(),
                        one.path("topic").asText(),
                        one.path("records").asLong())));
        other.path("notices").forEach(one -> notices.add(Json.MAPPER.convertValue(one, Notice.class)));
        other.path("troubled").forEach(name -> underReplicatedTopics.add(name.asText()));
    }

    /** As a response shows them. */
    Map<String, Object> description() {
        Map<String, Object> description = new LinkedHashMap<>();
        description.put("topics", topics);
        description.put("partitions", partitions);
        description.put("counted", counted);
        description.put("records", records);
        description.put("written", written);
        description.put("bytes", bytes);
        if (tier != null) {
            description.put("tier", tier);
        }
        description.put("leaderless", leaderless);
        description.put("leaderlessTopics", leaderlessTopics.size());
        description.put("underReplicated", underReplicated);
        description.put(
                "troubled",
                Stream.concat(leaderlessTopics.stream(), underReplicatedTopics.stream())
                        .distinct()
                        .limit(TROUBLED_MAX)
                        .toList());
        if (!possibleLosses.isEmpty()) {
            description.put("possibleLoss", possibleLosses.size());
            description.put(
                    "possibleLossPartitions",
                    possibleLosses.stream().limit(TROUBLED_MAX).toList());
        }
        if (!notices.isEmpty()) {
            description.put("notices", notices);
        }
        if (!holdups.isEmpty()) {
            description.put("holdups", Holdup.sums(holdups.stream()));
        }
        return description;
    }
}
