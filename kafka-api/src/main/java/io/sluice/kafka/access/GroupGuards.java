/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.CLUSTER_ACTION;
import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.READ;

import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.security.acl.Resource;
import java.util.Optional;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;

/** The guards of the classic group protocol, and of the APIs that all kinds of groups share. */
final class GroupGuards {
    private static final byte GROUP_KEY = 0;
    private static final byte TRANSACTION_KEY = 1;
    private static final short MANY_KEYS_VERSION = 4;
    private static final short NULL_PROTOCOL_VERSION = 7;

    private GroupGuards() {}

    static Verdict<FindCoordinatorResponseData> findCoordinator(Check check, FindCoordinatorRequestData request) {
        if (check.version() < MANY_KEYS_VERSION) {
            return Verdict.whole(
                    coordinator(check, request.keyType(), request.key()),
                    (response, denial) -> response.setErrorCode(denial.code())
                            .setErrorMessage(denial.message())
                            .setNodeId(-1)
                            .setPort(-1));
        }
        return Verdict.each(
                request.coordinatorKeys(),
                key -> coordinator(check, request.keyType(), key),
                (key, denial) -> new Coordinator()
                        .setKey(key)
                        .setErrorCode(denial.code())
                        .setErrorMessage(denial.message())
                        .setNodeId(-1)
                        .setPort(-1),
                FindCoordinatorResponseData::coordinators);
    }

    private static Optional<Denial> coordinator(Check check, byte keyType, String key) {
        return switch (keyType) {
            case GROUP_KEY -> check.group(DESCRIBE, key);
            case TRANSACTION_KEY -> check.transaction(DESCRIBE, key);
            default -> check.cluster(CLUSTER_ACTION);
        };
    }

    static Verdict<JoinGroupResponseData> join(Check check, JoinGroupRequestData request) {
        return Verdict.whole(
                check.group(READ, request.groupId()),
                (response, denial) -> response.setErrorCode(denial.code())
                        .setProtocolName(check.version() >= NULL_PROTOCOL_VERSION ? null : ""));
    }

    static Verdict<HeartbeatResponseData> heartbeat(Check check, HeartbeatRequestData request) {
        return Verdict.whole(
                check.group(READ, request.groupId()), (response, denial) -> response.setErrorCode(denial.code()));
    }

    static Verdict<LeaveGroupResponseData> leave(Check check, LeaveGroupRequestData request) {
        return Verdict.whole(
                check.group(READ, request.groupId()), (response, denial) -> response.setErrorCode(denial.code()));
    }

    static Verdict<SyncGroupResponseData> sync(Check check, SyncGroupRequestData request) {
        return Verdict.whole(
                check.group(READ, request.groupId()), (response, denial) -> response.setErrorCode(denial.code()));
    }

    static Verdict<DescribeGroupsResponseData> describe(Check check, DescribeGroupsRequestData request) {
        Verdict<DescribeGroupsResponseData> verdict = Verdict.each(
                request.groups(),
                id -> check.group(DESCRIBE, id),
                (id, denial) -> new DescribedGroup().setGroupId(id).setErrorCode(denial.code()),
                DescribeGroupsResponseData::groups);
        return verdict.editServed(response -> {
            for (DescribedGroup group : response.groups()) {
                group.setAuthorizedOperations(check.groupOperations(group.groupId(), group.authorizedOperations()));
            }
        });
    }

    static Verdict<ListGroupsResponseData> list(Check check, ListGroupsRequestData request) {
        boolean all = check.hasOnCluster(DESCRIBE);
        return Verdict.passAndEdit(response -> response.groups().removeIf(listed -> {
            Resource group = Resource.group(listed.groupId());
            return (!all || check.access().isOfQuery(group)) && check.hides(group);
        }));
    }

    static Verdict<DeleteGroupsResponseData> delete(Check check, DeleteGroupsRequestData request) {
        return Verdict.each(
                request.groupsNames(),
                id -> check.group(DELETE, id),
                (id, denial) ->
                        ResponseEntries.deletableGroupResult().setGroupId(id).setErrorCode(denial.code()),
                DeleteGroupsResponseData::results);
    }
}
