/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;

/**
 * A stream thread. Like the real client, it leaves out what has not changed. Every response is compared. Methods whose
 * name begins with "try" return the error, and the others demand that there is none.
 */
final class Member {
    final Group group;
    final String id;
    int epoch;
    List<TaskIds> active = List.of();
    List<TaskIds> standby = List.of();
    StreamsGroupHeartbeatResponseData response;
    private final StreamsGroupHeartbeatRequestData join;
    private int endpointEpoch;
    private List<String> endpoints = List.of();

    Member(Group group, String id, Topology topology) {
        this.group = group;
        this.id = id;
        join = report().setTopology(topology)
                .setRebalanceTimeoutMs(KafkaStreamsGroupsIT.NEVER_MS)
                .setProcessId("process-" + id)
                .setClientTags(List.of());
    }

    /** Changes the request with which it joins. */
    Member with(Consumer<StreamsGroupHeartbeatRequestData> change) {
        change.accept(join);
        return this;
    }

    Member in(String process) {
        return with(request -> request.setProcessId(process));
    }

    Member at(String host) {
        return with(
                request -> request.setUserEndpoint(new Endpoint().setHost(host).setPort(50_000)));
    }

    StreamsGroupHeartbeatRequestData request() {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(group.id)
                .setMemberId(id)
                .setMemberEpoch(epoch)
                .setEndpointInformationEpoch(endpointEpoch);
    }

    /** Returns a request that reports the tasks that it was last assigned. */
    StreamsGroupHeartbeatRequestData report() {
        return request().setActiveTasks(active).setStandbyTasks(standby).setWarmupTasks(List.of());
    }

    Errors tryJoin() {
        return trySend(join);
    }

    Member join() {
        return send(join);
    }

    Member beat() {
        return send(request());
    }

    Member confirm() {
        return send(report());
    }

    Member leave() {
        return send(request().setMemberEpoch(-1));
    }

    Member beatUntil(Predicate<Member> condition) {
        return group.repeat(this::beat, condition);
    }

    /** Members learn what to revoke, revoke it, take what is free, and learn where the tasks of the others are. */
    static List<Member> settle(Member... members) {
        for (int round = 0; round < 4; round++) {
            Stream.of(members).forEach(Member::confirm);
        }
        return List.of(members);
    }

    Member send(StreamsGroupHeartbeatRequestData request) {
        assertThat(trySend(request)).as("%s", response).isEqualTo(Errors.NONE);
        return this;
    }

    Errors trySend(StreamsGroupHeartbeatRequestData request) {
        response = group.call(request, new StreamsGroupHeartbeatResponseData(), 0);
        if (response.errorCode() != 0) {
            return group.same(id, Errors.forCode(response.errorCode()));
        }
        epoch = response.memberEpoch();
        endpointEpoch = response.endpointInformationEpoch();
        if (wasSentTasks()) {
            active = sorted(response.activeTasks());
            standby = sorted(response.standbyTasks());
            assertThat(response.warmupTasks()).isEmpty();
        } else {
            assertThat(response.standbyTasks()).isNull();
            assertThat(response.warmupTasks()).isNull();
        }
        if (response.partitionsByUserEndpoint() != null) {
            endpoints = response.partitionsByUserEndpoint().stream()
                    .map(entry -> entry.userEndpoint().host() + ":"
                            + entry.userEndpoint().port() + " " + partitions(entry.activePartitions()) + " "
                            + partitions(entry.standbyPartitions()))
                    .sorted()
                    .toList();
        }
        // Only Sluice answers every report with tasks. One scenario asserts that difference.
        boolean isReport = request.memberEpoch() != 0 && request.activeTasks() != null;
        group.same(response.memberId(), this + (wasSentTasks() && !isReport ? ", sent" : ""));
        return Errors.NONE;
    }

    boolean wasSentTasks() {
        return response.activeTasks() != null;
    }

    List<Status> statuses() {
        return response.status().stream()
                .map(status -> Status.fromCode(status.statusCode()))
                .sorted()
                .toList();
    }

    String details() {
        return response.status().stream().map(status -> status.statusDetail()).collect(Collectors.joining(" "));
    }

    /** Returns the last map that it was sent: each endpoint with its active and its standby partitions. */
    List<String> endpoints() {
        return group.same("endpoints known to " + id, endpoints);
    }

    static List<String> names(List<TaskIds> tasks) {
        return tasks.stream()
                .flatMap(ids -> ids.partitions().stream().map(partition -> ids.subtopologyId() + "_" + partition))
                .toList();
    }

    private static List<TaskIds> sorted(List<StreamsGroupHeartbeatResponseData.TaskIds> tasks) {
        return tasks.stream()
                .map(ids -> new TaskIds()
                        .setSubtopologyId(ids.subtopologyId())
                        .setPartitions(ids.partitions().stream().sorted().toList()))
                .sorted(Comparator.comparing(TaskIds::subtopologyId))
                .toList();
    }

    private static List<String> partitions(List<StreamsGroupHeartbeatResponseData.TopicPartition> topics) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream().map(partition -> topic.topic() + "-" + partition))
                .sorted()
                .toList();
    }

    @Override
    public String toString() {
        return "epoch " + epoch + ", active " + names(active) + ", standby " + names(standby) + ", status "
                + statuses();
    }
}
