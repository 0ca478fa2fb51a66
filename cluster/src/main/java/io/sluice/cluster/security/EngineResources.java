/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.actors.group.GroupSettings;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.security.acl.Resource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The topics, the group and the transactional id that an engine uses, and that no client may use.
 *
 * <p>The names alone reserve nothing, because clients could use them before there were engines. A topic belongs to the
 * engine only if {@link EngineClaim} has created it, which marks it as internal. The other names follow the topics.
 *
 * @param engine the name of its principal
 * @param work what it runs, as a plural that begins a sentence
 */
public record EngineResources(
        String engine, String work, List<InternalTopic> topics, String group, String transactionalId) {
    public static final InternalTopic CONNECT_CONFIGS = topic("__connect_configs", 1);
    public static final InternalTopic CONNECT_OFFSETS = topic("__connect_offsets", 5);
    public static final InternalTopic CONNECT_STATUS = topic("__connect_status", 1);
    public static final InternalTopic SQL_CATALOG = topic("__sluice_sql", 1);

    /** Once {@link #SQL} is claimed, each name that begins like this belongs to a {@link Job.Query}. */
    public static final String QUERY_PREFIX = GroupSettings.PERMANENT_GROUPS;

    /** Kafka Connect names the group of a sink like this, followed by the name of the sink. */
    public static final String SINK_PREFIX = GroupSettings.SINK_GROUPS;

    /** Kafka Connect derives the id with which its leader writes from the name of the group. */
    public static final EngineResources CONNECT = new EngineResources(
            "connect",
            "Connectors",
            List.of(CONNECT_CONFIGS, CONNECT_OFFSETS, CONNECT_STATUS),
            "sluice-connect",
            "connect-cluster-sluice-connect");

    public static final EngineResources SQL =
            new EngineResources("sql", "SQL statements", List.of(SQL_CATALOG), "sluice-sql", "sluice-sql");

    public static final List<EngineResources> ALL = List.of(CONNECT, SQL);

    private static InternalTopic topic(String name, int partitions) {
        return new InternalTopic(
                name,
                InternalTopic.CONSUMER_OFFSETS.settingsPrefix(),
                Map.of("cleanup.policy", "compact", "max.message.bytes", InternalTopic.DEFAULT_MAX_MESSAGE_BYTES),
                partitions);
    }

    /** The topics of all engines, whether they exist or not. */
    public static Stream<InternalTopic> allTopics() {
        return ALL.stream().flatMap(resources -> resources.topics.stream());
    }

    public static Optional<InternalTopic> topicNamed(String name) {
        return allTopics().filter(topic -> topic.topic().equals(name)).findFirst();
    }

    /** Whether a topic belongs to an engine. False for a client's topic that has the same name. */
    public static boolean owns(TopicInfo topic) {
        return topic.internal() && topicNamed(topic.name()).isPresent();
    }

    /** Whether a resource belongs to some query, which need not exist. */
    public static boolean isOfQuery(Resource resource, MetadataImage image) {
        return resource.name().startsWith(QUERY_PREFIX) && SQL.isClaimed(image);
    }

    /** Whether a topic belongs to a query, and is not just the buffer for the rows of a live one. */
    public static boolean isLastingQueryTopic(String topic, MetadataImage image) {
        return isOfQuery(Resource.topic(topic), image) && !topic.endsWith("_rows");
    }

    /** The topic with the errors of a user's queries. It has a hash, because a user's name may have any length and character. */
    public static Resource processingLog(Principal user) {
        byte[] hash = ScramMechanism.SHA_256.hash(user.toString().getBytes(UTF_8));
        return Resource.topic(QUERY_PREFIX + "log-" + HexFormat.of().formatHex(hash) + "_errors");
    }

    public Principal principal() {
        return Principal.engine(engine);
    }

    /** Whether the engine has one of its topics, and so also its group and its transactional id. */
    public boolean isClaimed(MetadataImage image) {
        return topics.stream().anyMatch(topic -> isInternal(topic.topic(), image));
    }

    /** Whether a resource belongs to this engine. For any other name, this only compares a few strings. */
    public boolean reserves(Resource resource, MetadataImage image) {
        String name = resource.name();
        return switch (resource.type()) {
            case TOPIC -> hasTopic(name) && isInternal(name, image);
            case GROUP -> group.equals(name) && isClaimed(image);
            case TRANSACTIONAL_ID -> transactionalId.equals(name) && isClaimed(image);
            default -> false;
        };
    }

    private boolean hasTopic(String name) {
        for (InternalTopic topic : topics) {
            if (topic.topic().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInternal(String topic, MetadataImage image) {
        return image.topic(topic).filter(TopicInfo::internal).isPresent();
    }
}
