/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.access;

import static io.sluice.security.acl.Operation.CREATE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.DESCRIBE_CONFIGS;
import static io.sluice.security.acl.Operation.READ;
import static io.sluice.security.acl.Operation.WRITE;

import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import io.sluice.security.engine.EngineResources;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Job;
import io.sluice.security.image.SecuredCluster;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * The rights that no ACL can give or take: an engine has only its own resources, nobody else can use them, and a
 * {@link Job} has a few more than its user.
 *
 * <p>These are the requests of Kafka Connect 4.3. The worker's own clients read and write its three topics, join its
 * group, and write settings in transactions. All other clients have the connector's login. For a source, they write
 * records and offsets with the id {@code GROUP-CONNECTOR-TASK}, fence these ids, and read the offsets. A sink's consumer
 * is in the group {@code connect-CONNECTOR}, which a reset deletes. While the sink exists, nobody else may change
 * that group. Topics for records need the user's ACLs.
 *
 * <p>The SQL process reads and writes its catalog. All that Kafka Streams creates for a query has the query's prefix. These
 * topics hold data of the sources, so the process itself may only remove them.
 */
public final class EngineRights {
    /** Connect first tries to create a topic, and then checks that the existing one is compacted. */
    private static final int USE = READ.bit() | WRITE.bit() | DESCRIBE.bit() | CREATE.bit() | DESCRIBE_CONFIGS.bit();

    private final Identity identity;
    private final Supplier<? extends SecuredCluster> metadata;
    private final Supplier<SinkGroups> sinkGroups;

    /** The rights on a node that knows no sinks. */
    public EngineRights(Identity identity, Supplier<? extends SecuredCluster> metadata) {
        this(identity, metadata, () -> SinkGroups.NONE);
    }

    public EngineRights(
            Identity identity, Supplier<? extends SecuredCluster> metadata, Supplier<SinkGroups> sinkGroups) {
        this.sinkGroups = sinkGroups;
        this.identity = identity;
        this.metadata = metadata;
    }

    /** The engine to which a resource belongs, or null. */
    EngineResources owner(Resource resource) {
        SecuredCluster image = metadata.get();
        for (EngineResources engine : EngineResources.ALL) {
            if (engine.reserves(resource, image)) {
                return engine;
            }
        }
        return null;
    }

    /** Whether a resource belongs to some query. Neither an ACL nor a right on the cluster opens it. */
    boolean isOfQuery(Resource resource) {
        return EngineResources.isOfQuery(resource, metadata.get());
    }

    /** The sinks whose positions are in this group. */
    List<String> sinks(Resource resource) {
        return resource.type() == ResourceType.GROUP ? sinkGroups.get().sinksOf(resource.name()) : List.of();
    }

    /** Whether the resource may be the group of a sink that this node has not read yet. An engine's groups never are. */
    boolean mayBeOfUnknownSink(Resource resource) {
        return resource.type() == ResourceType.GROUP
                && sinkGroups.get().loaded().toCompletableFuture().state() != Future.State.SUCCESS
                && owner(resource) == null
                && !isOfQuery(resource);
    }

    /** Whether the names of queries are reserved. Rights change when this does. */
    boolean reservesQueries() {
        return EngineResources.SQL.isClaimed(metadata.get());
    }

    /**
     * The operations that the client may perform.
     *
     * @param granted those that it would have without engines
     * @param unrestricted whether it needs no ACLs
     */
    int adjust(Resource resource, int granted, boolean unrestricted) {
        Job job = identity.job().orElse(null);
        if (isOfQuery(resource)) {
            // A query whose group is deleted or reset counts its rows twice, so not even an administrator may do that.
            boolean isGuarded = resource.type() == ResourceType.GROUP && !(job instanceof Job.Query);
            if (unrestricted && isGuarded) {
                return DESCRIBE.bit() | DESCRIBE_CONFIGS.bit();
            } else if (unrestricted || (job instanceof Job.Query query && query.owns(resource.name()))) {
                return Operation.EVERY;
            } else if (job instanceof Job.Query
                    && resource.equals(EngineResources.processingLog(identity.principal()))) {
                return READ.bit() | DESCRIBE.bit();
            }
            return identity.principal().equals(EngineResources.SQL.principal())
                    ? DESCRIBE.bit() | Operation.DELETE.bit()
                    : 0;
        }
        EngineResources owner = owner(resource);
        if (identity.principal().isEngine()) {
            return owner != null && owner.principal().equals(identity.principal()) ? USE : 0;
        }
        int operations = owner == null ? granted : granted & leftToOthers(resource, unrestricted);
        List<String> sinks = sinks(resource);
        if (!sinks.isEmpty() && !(job instanceof Job.Connector own && sinks.contains(own.name()))) {
            // A reset is a commit, which needs READ.
            operations &= ~(READ.bit() | Operation.DELETE.bit());
        }
        return job instanceof Job.Connector connector
                ? operations | ofConnector(connector.name(), resource, owner != null)
                : operations;
    }

    /** Whether there is a topic to which the client may write without an ACL. An idempotent producer needs one. */
    boolean writesSomeTopic() {
        return identity.principal().isEngine() || identity.job().isPresent();
    }

    /**
     * Administrators must be able to move and watch all partitions. For other users the topics are hidden, so that a
     * pattern never matches one. Groups are listed with a right on the cluster, and tools then describe each of them.
     */
    private static int leftToOthers(Resource resource, boolean unrestricted) {
        if (unrestricted) {
            return ~(READ.bit() | WRITE.bit() | (resource.type() == ResourceType.GROUP ? Operation.DELETE.bit() : 0));
        }
        return resource.type() == ResourceType.TOPIC ? 0 : DESCRIBE.bit() | DESCRIBE_CONFIGS.bit();
    }

    private static int ofConnector(String connector, Resource resource, boolean reserved) {
        String name = resource.name();
        return switch (resource.type()) {
            case TOPIC -> reserved && name.equals(EngineResources.CONNECT_OFFSETS) ? USE : 0;
            case GROUP -> (EngineResources.SINK_PREFIX + connector).equals(name) ? USE | Operation.DELETE.bit() : 0;
            case TRANSACTIONAL_ID -> isTask(name, EngineResources.CONNECT.group() + "-" + connector + "-") ? USE : 0;
            default -> 0;
        };
    }

    /** The prefix alone would give the connector {@code a} the ids of {@code a-b}. */
    private static boolean isTask(String id, String prefix) {
        return id.length() > prefix.length()
                && id.startsWith(prefix)
                && id.chars().skip(prefix.length()).allMatch(c -> c >= '0' && c <= '9');
    }
}
