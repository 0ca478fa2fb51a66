/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.api;

import io.sluice.log.ErrorCode;
import io.sluice.security.identity.UserText;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiMessageType;

/** Logs the errors that Kafka's clients get, except those that are a part of normal operation. */
public final class RefusedRequests {
    /** Healthy clients meet these in elections, rebalances and lookups. The audit log has the failures of logins and rights. */
    private static final Set<ErrorCode> NOT_LOGGED = EnumSet.of(
            ErrorCode.NONE,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.INCONSISTENT_TOPIC_ID,
            ErrorCode.TOPIC_ALREADY_EXISTS,
            ErrorCode.LEADER_NOT_AVAILABLE,
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.REPLICA_NOT_AVAILABLE,
            ErrorCode.NOT_CONTROLLER,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.UNKNOWN_LEADER_EPOCH,
            ErrorCode.OFFSET_NOT_AVAILABLE,
            ErrorCode.ELECTION_NOT_NEEDED,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.REBALANCE_IN_PROGRESS,
            ErrorCode.MEMBER_ID_REQUIRED,
            ErrorCode.UNKNOWN_MEMBER_ID,
            ErrorCode.ILLEGAL_GENERATION,
            ErrorCode.FENCED_MEMBER_EPOCH,
            ErrorCode.STALE_MEMBER_EPOCH,
            ErrorCode.UNSTABLE_OFFSET_COMMIT,
            ErrorCode.CONCURRENT_TRANSACTIONS,
            ErrorCode.OPERATION_NOT_ATTEMPTED,
            ErrorCode.GROUP_ID_NOT_FOUND,
            ErrorCode.RESOURCE_NOT_FOUND,
            ErrorCode.TRANSACTIONAL_ID_NOT_FOUND,
            ErrorCode.SECURITY_DISABLED,
            ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
            ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
            ErrorCode.INVALID_FETCH_SESSION_EPOCH,
            ErrorCode.SHARE_SESSION_NOT_FOUND,
            ErrorCode.INVALID_SHARE_SESSION_EPOCH,
            ErrorCode.SASL_AUTHENTICATION_FAILED,
            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            ErrorCode.GROUP_AUTHORIZATION_FAILED,
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
            ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);

    private record Cause(short apiKey, ErrorCode error) {}

    private RefusedRequests() {}

    /**
     * @param subject the topic or group; it may supply null
     * @param message may be null
     */
    public static void log(RequestContext context, ErrorCode error, Supplier<?> subject, String message) {
        if (!NOT_LOGGED.contains(error)) {
            context.access().refusals().warn(new Cause(context.apiKey(), error), () -> {
                Object name = subject.get();
                return "Refusing " + ApiMessageType.fromApiKey(context.apiKey()).name
                        + (name == null ? "" : " for " + UserText.quoted(name.toString()))
                        + " of the Kafka client " + UserText.quoted(Objects.toString(context.clientId(), ""))
                        + " from " + context.clientAddress() + " with " + error
                        + (message == null || message.isEmpty() ? "" : ": " + message);
            });
        }
    }
}
