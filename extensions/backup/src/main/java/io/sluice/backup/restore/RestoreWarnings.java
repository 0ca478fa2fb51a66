/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.LogConfig;
import io.sluice.node.ServiceContext;
import io.sluice.security.image.SecurityImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * What an operator must know about a restore. It is told before the download, while starting again costs little.
 *
 * @param image of the new cluster
 */
record RestoreWarnings(RestorePlan plan, ClusterImage image, ServiceContext node) {
    private static final int TOPICS_SHOWN = 3;

    static String some(List<String> topics) {
        return topics.isEmpty()
                ? "none"
                : String.join(", ", topics.subList(0, Math.min(TOPICS_SHOWN, topics.size())))
                        + (topics.size() > TOPICS_SHOWN ? " and " + (topics.size() - TOPICS_SHOWN) + " more" : "");
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        topics(this::hasFewerReplicas)
                .ifPresent(topics -> lines.add(
                        "these topics have fewer replicas than before, because there are too few voters; check their min.insync.replicas: "
                                + topics));
        plan.whole().ifPresent(backup -> {
            addExpiry(node.options().clock().millis() - backup.timeMs(), lines);
            addSecurity(lines);
            if (!plan.tieredTopics().isEmpty()) {
                lines.add("the store may have records of tiered topics (" + some(plan.tieredTopics())
                        + ") that are newer than backup " + backup.name()
                        + ". They stay there, but only --restore=tiered reads them; see docs/reference/restore.md");
            }
        });
        return lines;
    }

    private void addExpiry(long ageMs, List<String> lines) {
        topics(topic -> {
                    LogConfig config = node.rules().logConfig(image, topic);
                    return config.delete() && config.retentionMs() >= 0 && config.retentionMs() <= ageMs;
                })
                .ifPresent(topics -> lines.add(
                        "the backup is older than the retention of these topics, which will delete their records: "
                                + topics + ". To keep them, restore into empty data folders with "
                                + RestorePlan.KEEP_RECORDS + "=true"));
        long ageMinutes = TimeUnit.MILLISECONDS.toMinutes(ageMs);
        if (image.topic(GroupCoordinators.TOPIC).isPresent()
                && node.options().settings().hasChosenOffsetsRetention()
                && node.options().settings().intValue("offsets.retention.minutes") <= ageMinutes) {
            lines.add("the backup is " + ageMinutes
                    + " minutes old, so the offsets of groups without members will expire."
                    + " To keep them, restore into empty data folders with a higher offsets.retention.minutes");
        }
    }

    private void addSecurity(List<String> lines) {
        SecurityImage saved = plan.saved().security();
        if (!(saved.users().names().isEmpty() && saved.acls().all().isEmpty())
                && !node.options().settings().security().kafkaAuthenticates()) {
            lines.add(
                    "the backup has users or ACLs, but this node asks for no login. Give it the security settings of the lost cluster");
        }
    }

    private boolean hasFewerReplicas(TopicInfo topic) {
        return !InternalTopics.isShownAsInternal(topic.name())
                && plan.saved()
                        .topic(topic.id())
                        .filter(saved -> replicas(topic) < replicas(saved))
                        .isPresent();
    }

    private static int replicas(TopicInfo topic) {
        return topic.partitions().get(0).replicas().size();
    }

    private Optional<String> topics(Predicate<TopicInfo> filter) {
        List<String> names = image.topics().values().stream()
                .filter(filter)
                .map(TopicInfo::name)
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(some(names));
    }
}
