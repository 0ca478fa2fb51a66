/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.actors.group.GroupSettings;
import io.sluice.security.acl.Resource;
import io.sluice.security.image.SecuredCluster;
import io.sluice.security.user.ScramMechanism;
import io.sluice.settings.value.Principal;
import java.util.HexFormat;
import java.util.List;

/**
 * The topics, the group and the transactional id that an engine uses, and that no client may use.
 *
 * <p>The names alone reserve nothing, because clients could use them before there were engines. A topic belongs to the
 * engine only if the node has claimed it for the engine, which marks it as internal. The other names follow the topics.
 *
 * @param engine the name of its principal
 * @param work what it runs, as a plural that begins a sentence
 */
public record EngineResources(String engine, String work, List<String> topics, String group, String transactionalId) {
    public static final String CONNECT_CONFIGS = "__connect_configs";
    public static final String CONNECT_OFFSETS = "__connect_offsets";
    public static final String CONNECT_STATUS = "__connect_status";
    public static final String SQL_CATALOG = "__sluice_sql";

    /** Once {@link #SQL} is claimed, each name that begins like this belongs to a {@code Job.Query}. */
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

    /** Whether a resource belongs to some query, which need not exist. */
    public static boolean isOfQuery(Resource resource, SecuredCluster image) {
        return resource.name().startsWith(QUERY_PREFIX) && SQL.isClaimed(image);
    }

    /** Whether a topic belongs to a query, and is not just the buffer for the rows of a live one. */
    public static boolean isLastingQueryTopic(String topic, SecuredCluster image) {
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
    public boolean isClaimed(SecuredCluster image) {
        return topics.stream().anyMatch(image::isInternal);
    }

    /** Whether a resource belongs to this engine. For any other name, this only compares a few strings. */
    public boolean reserves(Resource resource, SecuredCluster image) {
        String name = resource.name();
        return switch (resource.type()) {
            case TOPIC -> topics.contains(name) && image.isInternal(name);
            case GROUP -> group.equals(name) && isClaimed(image);
            case TRANSACTIONAL_ID -> transactionalId.equals(name) && isClaimed(image);
            default -> false;
        };
    }
}
