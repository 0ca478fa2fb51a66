/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.DESCRIBE;

import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;

/** The guards of the consumer group protocol (KIP-848). */
final class ConsumerGroupGuards {
    private ConsumerGroupGuards() {}

    static Verdict<ConsumerGroupHeartbeatResponseData> heartbeat(
            Check check, ConsumerGroupHeartbeatRequestData request) {
        return Verdict.whole(
                check.membership(request.groupId(), request.subscribedTopicNames()),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<ConsumerGroupDescribeResponseData> describe(Check check, ConsumerGroupDescribeRequestData request) {
        Verdict<ConsumerGroupDescribeResponseData> verdict = Verdict.each(
                request.groupIds(),
                id -> check.group(DESCRIBE, id),
                ConsumerGroupGuards::refused,
                ConsumerGroupDescribeResponseData::groups);
        return verdict.editServed(response -> response.groups().replaceAll(group -> visible(check, group)));
    }

    private static DescribedGroup visible(Check check, DescribedGroup group) {
        Stream<String> assigned = group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(topic -> topic.topicName());
        group.setAuthorizedOperations(check.groupOperations(group.groupId(), group.authorizedOperations()));
        return check.topics(DESCRIBE, assigned)
                .map(denial -> refused(group.groupId(), denial))
                .orElse(group);
    }

    private static DescribedGroup refused(String id, Denial denial) {
        return new DescribedGroup().setGroupId(id).setErrorCode(denial.code()).setErrorMessage(denial.message());
    }
}
