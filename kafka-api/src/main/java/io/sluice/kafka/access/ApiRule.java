/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.kafka.access.ApiRule.Enforcement.GUARD;
import static io.sluice.kafka.access.ApiRule.Enforcement.HANDLER;
import static io.sluice.kafka.access.ApiRule.Enforcement.NODE;
import static io.sluice.kafka.access.ApiRule.Enforcement.OPEN;

import io.sluice.kafka.api.Api;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.node.Node;
import java.util.List;

/**
 * What each API needs. There is no default: an API that is missing here cannot be served. The table in {@code docs/reference/rights.md} is generated
 * from this list, and {@code RightsIT} shows that the rights listed are necessary and sufficient.
 */
public enum ApiRule {
    PRODUCE(0, HANDLER, "transactional records also need WRITE on the transactional id", Right.WRITE_TOPIC),
    FETCH(1, HANDLER, "", Right.READ_TOPIC),
    LIST_OFFSETS(2, Right.DESCRIBE_TOPIC),
    METADATA(3, HANDLER, "a list of all topics is filtered; creating a topic needs CREATE", Right.DESCRIBE_TOPIC),
    OFFSET_COMMIT(8, Right.READ_GROUP, Right.READ_TOPIC),
    OFFSET_FETCH(9, GUARD, "a list of all topics is filtered", Right.DESCRIBE_GROUP, Right.DESCRIBE_TOPIC),
    FIND_COORDINATOR(10, GUARD, "for a transaction, DESCRIBE on the transactional id", Right.DESCRIBE_GROUP),
    JOIN_GROUP(11, Right.READ_GROUP),
    HEARTBEAT(12, Right.READ_GROUP),
    LEAVE_GROUP(13, Right.READ_GROUP),
    SYNC_GROUP(14, Right.READ_GROUP),
    DESCRIBE_GROUPS(15, Right.DESCRIBE_GROUP),
    LIST_GROUPS(16, GUARD, "the list is filtered; DESCRIBE on the cluster shows all groups", Right.DESCRIBE_GROUP),
    SASL_HANDSHAKE(17, OPEN, ""),
    API_VERSIONS(18, OPEN, ""),
    CREATE_TOPICS(19, GUARD, "or on the cluster; DESCRIBE_CONFIGS to see the new settings", Right.CREATE_TOPIC),
    DELETE_TOPICS(20, GUARD, "or on the cluster", Right.DELETE_TOPIC),
    DELETE_RECORDS(21, Right.DELETE_TOPIC),
    INIT_PRODUCER_ID(
            22, GUARD, "without an id, WRITE on any topic or IDEMPOTENT_WRITE on the cluster", Right.WRITE_TRANSACTION),
    OFFSET_FOR_LEADER_EPOCH(23, GUARD, "or CLUSTER_ACTION on the cluster", Right.DESCRIBE_TOPIC),
    ADD_PARTITIONS_TO_TXN(
            24,
            GUARD,
            "from version 4 on, CLUSTER_ACTION on the cluster instead",
            Right.WRITE_TRANSACTION,
            Right.WRITE_TOPIC),
    ADD_OFFSETS_TO_TXN(25, Right.WRITE_TRANSACTION, Right.READ_GROUP),
    END_TXN(26, Right.WRITE_TRANSACTION),
    WRITE_TXN_MARKERS(27, GUARD, "or CLUSTER_ACTION", Right.ALTER_CLUSTER),
    TXN_OFFSET_COMMIT(28, Right.WRITE_TRANSACTION, Right.READ_GROUP, Right.READ_TOPIC),
    DESCRIBE_ACLS(29, Right.DESCRIBE_CLUSTER),
    CREATE_ACLS(30, Right.ALTER_CLUSTER),
    DELETE_ACLS(31, Right.ALTER_CLUSTER),
    DESCRIBE_CONFIGS(
            32, GUARD, "for a group, on the group; for a broker, on the cluster", Right.DESCRIBE_TOPIC_CONFIGS),
    ALTER_CONFIGS(33, GUARD, "for a group, on the group; for a broker, on the cluster", Right.ALTER_TOPIC_CONFIGS),
    DESCRIBE_LOG_DIRS(35, Right.DESCRIBE_CLUSTER),
    SASL_AUTHENTICATE(36, OPEN, ""),
    CREATE_PARTITIONS(37, Right.ALTER_TOPIC),
    DELETE_GROUPS(42, Right.DELETE_GROUP),
    ELECT_LEADERS(43, Right.ALTER_CLUSTER),
    INCREMENTAL_ALTER_CONFIGS(44, GUARD, "as AlterConfigs", Right.ALTER_TOPIC_CONFIGS),
    ALTER_PARTITION_REASSIGNMENTS(45, Right.ALTER_CLUSTER),
    LIST_PARTITION_REASSIGNMENTS(46, Right.DESCRIBE_CLUSTER),
    OFFSET_DELETE(47, Right.DELETE_GROUP, Right.READ_TOPIC),
    DESCRIBE_CLIENT_QUOTAS(48, Right.DESCRIBE_CLUSTER_CONFIGS),
    ALTER_CLIENT_QUOTAS(49, Right.ALTER_CLUSTER_CONFIGS),
    DESCRIBE_USER_SCRAM_CREDENTIALS(50, Right.DESCRIBE_CLUSTER),
    ALTER_USER_SCRAM_CREDENTIALS(51, Right.ALTER_CLUSTER),
    DESCRIBE_QUORUM(55, Right.DESCRIBE_CLUSTER),
    UPDATE_FEATURES(57, Right.ALTER_CLUSTER),
    DESCRIBE_CLUSTER(60, OPEN, ""),
    DESCRIBE_PRODUCERS(61, Right.READ_TOPIC),
    UNREGISTER_BROKER(64, Right.ALTER_CLUSTER),
    DESCRIBE_TRANSACTIONS(65, GUARD, "topics are filtered by DESCRIBE", Right.DESCRIBE_TRANSACTION),
    LIST_TRANSACTIONS(66, GUARD, "the list is filtered", Right.DESCRIBE_TRANSACTION),
    CONSUMER_GROUP_HEARTBEAT(
            68, GUARD, "the topics of a regular expression are filtered", Right.READ_GROUP, Right.DESCRIBE_TOPIC),
    CONSUMER_GROUP_DESCRIBE(69, GUARD, "on all assigned topics", Right.DESCRIBE_GROUP, Right.DESCRIBE_TOPIC),
    LIST_CONFIG_RESOURCES(74, Right.DESCRIBE_CLUSTER_CONFIGS),
    DESCRIBE_TOPIC_PARTITIONS(75, HANDLER, "a list of all topics is filtered", Right.DESCRIBE_TOPIC),
    SHARE_GROUP_HEARTBEAT(76, Right.READ_GROUP, Right.DESCRIBE_TOPIC),
    SHARE_GROUP_DESCRIBE(77, GUARD, "on all assigned topics", Right.DESCRIBE_GROUP, Right.DESCRIBE_TOPIC),
    SHARE_FETCH(78, HANDLER, "", Right.READ_GROUP, Right.READ_TOPIC),
    SHARE_ACKNOWLEDGE(79, HANDLER, "", Right.READ_GROUP, Right.READ_TOPIC),
    ADD_RAFT_VOTER(80, Right.ALTER_CLUSTER),
    REMOVE_RAFT_VOTER(81, Right.ALTER_CLUSTER),
    STREAMS_GROUP_HEARTBEAT(
            88,
            GUARD,
            "on all topics of the topology; creating its internal topics needs CREATE",
            Right.READ_GROUP,
            Right.DESCRIBE_TOPIC),
    STREAMS_GROUP_DESCRIBE(89, GUARD, "on all topics of the topology", Right.DESCRIBE_GROUP, Right.DESCRIBE_TOPIC),
    DESCRIBE_SHARE_GROUP_OFFSETS(
            90, GUARD, "a list of all topics is filtered", Right.DESCRIBE_GROUP, Right.DESCRIBE_TOPIC),
    ALTER_SHARE_GROUP_OFFSETS(91, Right.READ_GROUP, Right.READ_TOPIC),
    DELETE_SHARE_GROUP_OFFSETS(92, Right.DELETE_GROUP, Right.READ_TOPIC),
    HELLO(10000, NODE, ""),
    REPLICA_FETCH(10001, NODE, ""),
    LOG_READ(10002, NODE, ""),
    APPEND(10003, NODE, ""),
    CALL(10004, NODE, "");

    /** Where a rule is enforced. */
    enum Enforcement {
        /** Nowhere: every client that may connect may use the API. */
        OPEN,
        /** In a {@link Guard}. The handler never sees what was denied, so it cannot reveal it. */
        GUARD,
        /** In the handler, because it works on raw bytes, keeps a session, or lists all topics. */
        HANDLER,
        /** In the handler, which requires the proof of a node. ACLs do not apply. */
        NODE
    }

    final short key;
    final Enforcement enforcement;
    final String note;

    /** In the order in which they are checked. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    final List<Right> rights;

    ApiRule(int key, Right... rights) {
        this(key, GUARD, "", rights);
    }

    ApiRule(int key, Enforcement enforcement, String note, Right... rights) {
        this.key = (short) key;
        this.enforcement = enforcement;
        this.note = note;
        this.rights = List.of(rights);
    }

    /**
     * Puts an API behind its guard, if its rule has one.
     *
     * @throws IllegalArgumentException if the API has no rule, or one that cannot be enforced
     */
    public static Api enforce(Api api, Node node) {
        ApiRule rule = of(api.apiKey());
        if (rule.enforcement != GUARD) {
            return api;
        }
        if (api instanceof ApiHandler<?, ?> handler) {
            return new GuardedHandler<>(rule, handler, node);
        }
        throw new IllegalArgumentException(rule + " has a guard, so its handler must be an ApiHandler");
    }

    static ApiRule of(short key) {
        for (ApiRule rule : values()) {
            if (rule.key == key) {
                return rule;
            }
        }
        throw new IllegalArgumentException("API " + key + " has no rule: add one to ApiRule");
    }
}
