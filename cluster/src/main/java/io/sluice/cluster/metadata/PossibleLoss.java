/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The last election in which a partition may have lost records. It is stored like the settings of a broker, under a name
 * that no request can reach.
 *
 * <pre>
 *   loss/TOPIC_ID/PARTITION   serial, attempt, jump
 *   losses                    serial, jump: the highest of all, also of deleted topics
 * </pre>
 *
 * @param serial counts the losses of the cluster
 * @param attempt tells a repeated request from a new loss
 * @param jump see {@link io.sluice.log.OffsetJumps#target}
 */
public record PossibleLoss(UUID topicId, int partition, long serial, int attempt, int jump) {
    /** Configuration of all brokers: the serial of the last loss that the verdict leaves out. */
    public static final String ACCEPTED = "sluice.loss.accepted";

    private static final String PREFIX = "loss/";
    private static final String HIGHEST = "losses";

    public static Optional<PossibleLoss> of(ClusterImage image, UUID topicId, int partition) {
        String name = name(topicId, partition);
        return parse(name, image.brokerConfigs().getOrDefault(name, Map.of()));
    }

    /** The oldest comes first. */
    static List<PossibleLoss> notAccepted(ClusterImage image) {
        long accepted = Long.parseLong(
                image.brokerConfig(null).getOrDefault(ACCEPTED, "0").strip());
        List<PossibleLoss> all = new ArrayList<>();
        image.brokerConfigs()
                .forEach((name, fields) -> parse(name, fields)
                        .filter(loss -> loss.serial > accepted)
                        .ifPresent(all::add));
        all.sort(Comparator.comparingLong(PossibleLoss::serial));
        return all;
    }

    public static int highestJump(ClusterImage image) {
        return (int) highest(image, "jump");
    }

    /**
     * The records of a new loss; none if this attempt is recorded already.
     *
     * @param restores how often the cluster was restored, which has made every partition jump
     */
    public static List<MetadataRecord> record(
            ClusterImage image, UUID topicId, int partition, int attempt, int restores) {
        Optional<PossibleLoss> last = of(image, topicId, partition);
        if (last.filter(loss -> loss.attempt == attempt).isPresent()) {
            return List.of();
        }
        int jump = Math.max(restores, last.map(PossibleLoss::jump).orElse(0)) + 1;
        String serial = Long.toString(highest(image, "serial") + 1);
        return List.of(
                set(
                        name(topicId, partition),
                        Map.of("serial", serial, "attempt", Integer.toString(attempt), "jump", Integer.toString(jump))),
                set(HIGHEST, Map.of("serial", serial, "jump", Integer.toString(Math.max(jump, highestJump(image))))));
    }

    /** The records that go with the deletion of a topic. */
    public static List<MetadataRecord> forget(ClusterImage image, MetadataImage.TopicInfo topic) {
        return topic.partitions().stream()
                .filter(one -> of(image, topic.id(), one.partition()).isPresent())
                .map(one -> set(name(topic.id(), one.partition()), Map.of()))
                .toList();
    }

    private static long highest(ClusterImage image, String field) {
        return Long.parseLong(
                image.brokerConfigs().getOrDefault(HIGHEST, Map.of()).getOrDefault(field, "0"));
    }

    private static Optional<PossibleLoss> parse(String name, Map<String, String> fields) {
        if (!name.startsWith(PREFIX) || fields.isEmpty()) {
            return Optional.empty();
        }
        int slash = name.lastIndexOf('/');
        return Optional.of(new PossibleLoss(
                UUID.fromString(name.substring(PREFIX.length(), slash)),
                Integer.parseInt(name.substring(slash + 1)),
                Long.parseLong(fields.get("serial")),
                Integer.parseInt(fields.get("attempt")),
                Integer.parseInt(fields.get("jump"))));
    }

    private static String name(UUID topicId, int partition) {
        return PREFIX + topicId + "/" + partition;
    }

    private static MetadataRecord set(String name, Map<String, String> fields) {
        return new MetadataRecord.ConfigSet(Controller.ResourceType.BROKER, name, fields);
    }
}
