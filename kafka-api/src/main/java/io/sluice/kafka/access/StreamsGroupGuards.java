/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.READ;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;

/** The guards of streams groups (KIP-1071). The handler checks CREATE, because only the coordinator knows which topics are missing. */
final class StreamsGroupGuards {
    private StreamsGroupGuards() {}

    static Verdict<StreamsGroupHeartbeatResponseData> heartbeat(Check check, StreamsGroupHeartbeatRequestData request) {
        return Verdict.whole(
                check.group(READ, request.groupId()).or(() -> check.topics(DESCRIBE, topics(request))),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<StreamsGroupDescribeResponseData> describe(Check check, StreamsGroupDescribeRequestData request) {
        Verdict<StreamsGroupDescribeResponseData> verdict = Verdict.each(
                request.groupIds(),
                id -> check.group(DESCRIBE, id),
                StreamsGroupGuards::refused,
                StreamsGroupDescribeResponseData::groups);
        return verdict.editServed(response -> response.groups().replaceAll(group -> visible(check, group)));
    }

    private static DescribedGroup visible(Check check, DescribedGroup group) {
        group.setAuthorizedOperations(check.groupOperations(group.groupId(), group.authorizedOperations()));
        return check.topics(DESCRIBE, topics(group))
                .map(denial -> refused(group.groupId(), denial))
                .orElse(group);
    }

    private static Stream<String> topics(StreamsGroupHeartbeatRequestData request) {
        return Stream.ofNullable(request.topology())
                .flatMap(topology -> topology.subtopologies().stream())
                .flatMap(part -> Stream.concat(
                        both(part.sourceTopics(), part.repartitionSinkTopics()),
                        both(part.repartitionSourceTopics(), part.stateChangelogTopics())
                                .map(topic -> topic.name())));
    }

    private static Stream<String> topics(DescribedGroup group) {
        return Stream.ofNullable(group.topology())
                .flatMap(topology -> topology.subtopologies().stream())
                .flatMap(part -> Stream.concat(
                        both(part.sourceTopics(), part.repartitionSinkTopics()),
                        both(part.repartitionSourceTopics(), part.stateChangelogTopics())
                                .map(topic -> topic.name())));
    }

    private static <T> Stream<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream());
    }

    private static DescribedGroup refused(String id, Denial denial) {
        return new DescribedGroup().setGroupId(id).setErrorCode(denial.code()).setErrorMessage(denial.message());
    }
}
