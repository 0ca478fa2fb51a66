/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupType;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Set;

/** Checks the fields of a heartbeat. Clients treat these errors as fatal, so each message names the field. */
final class HeartbeatChecks {
    /** Longer ids and expressions might not fit the key of a record. */
    private static final int TEXT_LENGTH_MAX = 10_000;

    private HeartbeatChecks() {}

    /** The group is null if it does not exist yet. */
    static void check(EpochHeartbeat request, EpochGroup group, EpochContext context) {
        boolean consumer = request.type() == GroupType.CONSUMER;
        int epoch = request.memberEpoch();
        checkId(request.groupId(), "GroupId");
        if (epoch != EpochHeartbeat.JOIN || !request.memberId().isEmpty()) {
            checkId(request.memberId(), "MemberId");
        }
        checkId(request.instanceId(), "InstanceId");
        checkId(request.rackId(), "RackId");
        require(
                epoch >= (consumer ? EpochHeartbeat.LEAVE_TEMPORARILY : EpochHeartbeat.LEAVE),
                "MemberEpoch is invalid.");
        require(epoch != EpochHeartbeat.LEAVE_TEMPORARILY || request.instanceId() != null, "InstanceId can't be null.");
        require(request.rebalanceTimeoutMs() >= -1, "RebalanceTimeoutMs is invalid.");
        if (epoch == EpochHeartbeat.JOIN && consumer) {
            require(request.rebalanceTimeoutMs() != -1, "RebalanceTimeoutMs must be provided in first request.");
            require(
                    request.owned() != null && request.owned().isEmpty(),
                    "TopicPartitions must be empty when (re-)joining.");
            require(
                    request.topics() != null || request.regex() != null,
                    "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.");
        } else if (epoch == EpochHeartbeat.JOIN) {
            require(
                    request.topics() != null && !request.topics().isEmpty(),
                    "SubscribedTopicNames must be set in first request.");
        }
        List<String> assignors = context.settings().assignors();
        if (consumer && request.assignor() != null && !assignors.contains(request.assignor())) {
            checkLength(request.assignor(), "ServerAssignor");
            throw new Refusal(
                    ErrorCode.UNSUPPORTED_ASSIGNOR,
                    "ServerAssignor " + request.assignor() + " is not supported. Supported assignors: "
                            + String.join(", ", assignors) + ".");
        }
        if (epoch >= EpochHeartbeat.JOIN) {
            checkSubscription(request, group == null ? Set.of() : group.subscriptions.regexes(), context);
        }
    }

    private static void checkSubscription(EpochHeartbeat request, Set<String> knownRegexes, EpochContext context) {
        if (request.topics() != null
                && Sizes.of(request.topics()) > context.settings().maxUnitBytes()) {
            throw context.overLimit(
                    ErrorCode.INVALID_REQUEST, "SubscribedTopicNames exceeds sluice.group.unit.max.bytes.");
        }
        String regex = request.regex();
        if (regex != null && !regex.isEmpty() && !knownRegexes.contains(regex)) {
            checkLength(regex, "SubscribedTopicRegex");
            if (knownRegexes.size() >= context.settings().maxRegexes()) {
                throw context.overLimit(
                        ErrorCode.INVALID_REQUEST,
                        "The group already uses " + knownRegexes.size()
                                + " regular expressions (sluice.group.regex.max).");
            }
            TopicRegex.check(regex);
            context.requireMemory();
        }
    }

    static void checkId(String id, String field) {
        if (id != null) {
            if (id.isBlank()) {
                throw new Refusal(ErrorCode.INVALID_REQUEST, field + " can't be empty.");
            }
            checkLength(id, field);
        }
    }

    static void checkLength(String text, String field) {
        if (text.length() > TEXT_LENGTH_MAX) {
            throw new Refusal(ErrorCode.INVALID_REQUEST, field + " is longer than " + TEXT_LENGTH_MAX + " characters.");
        }
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new Refusal(ErrorCode.INVALID_REQUEST, message);
        }
    }
}
