/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import static io.sluice.kafka.testing.StreamsJoins.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;

/** A member of a streams group that takes and gives up tasks at once. Like a real one, it sends its profile only when it joins. */
final class StreamsMember {
    private final RawClient client;
    private StreamsGroupHeartbeatRequestData next;

    StreamsGroupHeartbeatResponseData last;
    List<TaskIds> active = List.of();
    List<TaskIds> standby = List.of();
    List<StreamsGroupHeartbeatResponseData.EndpointToPartitions> endpoints = List.of();

    /** Joins. */
    StreamsMember(RawClient client, StreamsGroupHeartbeatRequestData join) throws IOException {
        this.client = client;
        this.next = join;
        beat();
    }

    StreamsGroupHeartbeatResponseData beat() throws IOException {
        last = client.call(next, new StreamsGroupHeartbeatResponseData(), (short) 0);
        if (last.errorCode() != 0) {
            throw new IllegalStateException("refused: " + last);
        }
        next = new StreamsGroupHeartbeatRequestData()
                .setGroupId(next.groupId())
                .setMemberId(last.memberId())
                .setMemberEpoch(last.memberEpoch())
                .setEndpointInformationEpoch(last.endpointInformationEpoch());
        if (last.activeTasks() != null
                && !(active.equals(own(last.activeTasks())) && standby.equals(own(last.standbyTasks())))) {
            active = own(last.activeTasks());
            standby = own(last.standbyTasks());
            next.setActiveTasks(active).setStandbyTasks(standby).setWarmupTasks(own(last.warmupTasks()));
        }
        if (last.partitionsByUserEndpoint() != null) {
            endpoints = last.partitionsByUserEndpoint();
        }
        return last;
    }

    StreamsMember awaitTasks(int count) {
        await().pollDelay(Duration.ZERO).untilAsserted(() -> {
            beat();
            assertThat(active).as("%s", last).flatMap(TaskIds::partitions).hasSize(count);
        });
        return this;
    }

    void awaitStatus(int code, String... details) {
        await().pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(beat().status()).anySatisfy(status -> {
                    assertThat((int) status.statusCode()).isEqualTo(code);
                    assertThat(status.statusDetail()).contains(details);
                }));
    }

    private static List<TaskIds> own(List<StreamsGroupHeartbeatResponseData.TaskIds> tasks) {
        return tasks.stream()
                .map(ids -> new TaskIds().setSubtopologyId(ids.subtopologyId()).setPartitions(ids.partitions()))
                .toList();
    }
}
