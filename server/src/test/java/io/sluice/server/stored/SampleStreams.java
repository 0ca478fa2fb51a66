/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.StreamsMemberDescribed;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.log.ErrorCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/** A streams group with two tasks. Each of its two members runs one, and is the standby of the other. */
public record SampleStreams(SluiceBroker broker) {
    public static final String GROUP = "counter";
    public static final String SOURCE = "words";
    public static final long OFFSET = 1;

    private static final InternalTopic CHANGELOG =
            new InternalTopic("counter-counts-changelog", 0, (short) -1, Map.of("cleanup.policy", "compact"));
    private static final Topology TOPOLOGY = new Topology(
            0, List.of(new Subtopology("0", List.of(SOURCE), List.of(), List.of(), List.of(CHANGELOG), List.of())));

    /** Argument: the data folder to write. */
    public static void main(String[] arguments) throws Exception {
        try (SluiceBroker broker = SluiceBroker.builder()
                .dataDirectory(Path.of(arguments[0]))
                .config("offsets.topic.num.partitions", "1")
                .start()) {
            new SampleStreams(broker).create(Map.of());
        }
    }

    public void create(Map<String, String> sourceSettings) throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic(SOURCE, 2, (short) 1).configs(sourceSettings)))
                    .all()
                    .get();
            var settings =
                    List.of(set("streams.num.standby.replicas", "1"), set("streams.initial.rebalance.delay.ms", "0"));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), settings))
                    .all()
                    .get();
        }
        join();
        StreamsMemberDescribed member = describe().members().get(0);
        UUID id = broker.broker().node().metadata().topic(SOURCE).orElseThrow().id();
        var offsets = List.of(new NewOffset(SOURCE, id, 0, OFFSET, -1, ""));
        var commit = new Commit(GROUP, member.memberEpoch(), member.memberId(), null, -1, true, offsets);
        assertThat(ask(commit).partitions().values()).containsExactly(ErrorCode.NONE);
    }

    /** Creates the changelog, joins with both members, and waits until they have their tasks. */
    public void join() throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic(CHANGELOG.name(), 2, (short) 1).configs(CHANGELOG.configs())))
                    .all()
                    .get();
            // This creates the topic of the coordinators.
            admin.listConsumerGroupOffsets(GROUP).all().get();
        }
        for (String id : List.of("a", "b")) {
            ask(new StreamsHeartbeat(
                    GROUP,
                    id,
                    0,
                    null,
                    null,
                    "client",
                    "/127.0.0.1",
                    300_000,
                    TOPOLOGY,
                    Tasks.NONE,
                    "process-" + id,
                    new Endpoint("host-" + id, 7070),
                    Map.of("zone", id),
                    0,
                    false));
        }
        await("the tasks").untilAsserted(() -> {
            describe().members().forEach(this::heartbeat);
            assertComplete();
        });
    }

    public void assertComplete() {
        StreamsGroupDescribed group = describe();
        assertThat(group.state()).isEqualTo("Stable");
        assertThat(group.members())
                .map(StreamsMemberDescribed::assignment)
                .containsExactlyInAnyOrder(tasks(0, 1), tasks(1, 0));
    }

    /** Reports the tasks that the member was assigned. */
    TasksAssigned heartbeat(StreamsMemberDescribed member) {
        return ask(new StreamsHeartbeat(
                GROUP,
                member.memberId(),
                member.memberEpoch(),
                null,
                null,
                member.clientId(),
                member.clientHost(),
                -1,
                null,
                member.assignment(),
                null,
                null,
                null,
                0,
                false));
    }

    StreamsGroupDescribed describe() {
        return ask(new DescribeStreamsGroup(GROUP));
    }

    public long offset() {
        return ask(new FetchOffsets(GROUP, null))
                .offsets()
                .get(new PartitionKey(SOURCE, 0))
                .offset();
    }

    /** Repeats the request while the coordinator loads. */
    private <R extends GroupResponse> R ask(GroupRequest<R> request) {
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> {
                            CompletableFuture<R> response = new CompletableFuture<>();
                            broker.broker().node().groups().submit(request, response::complete);
                            return response.get();
                        },
                        response -> response.error() == ErrorCode.NONE);
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    private static Tasks tasks(int active, int standby) {
        return new Tasks(Map.of("0", List.of(active)), Map.of("0", List.of(standby)));
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }
}
