/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.Bytes;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.AlterShareOffsets;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.group.GroupRequest.DeleteOffsets;
import io.sluice.actors.group.GroupRequest.DeleteShareOffsets;
import io.sluice.actors.group.GroupRequest.Describe;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.Heartbeat;
import io.sluice.actors.group.GroupRequest.Join;
import io.sluice.actors.group.GroupRequest.Leave;
import io.sluice.actors.group.GroupRequest.Leaver;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.GroupRequest.Sync;
import io.sluice.actors.group.GroupRequest.TransactionalCommit;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.actors.group.GroupResponse.CommittedOffset;
import io.sluice.actors.group.GroupResponse.Described;
import io.sluice.actors.group.GroupResponse.DescribedMember;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.EpochMemberDescribed;
import io.sluice.actors.group.GroupResponse.FetchedOffsets;
import io.sluice.actors.group.GroupResponse.Joined;
import io.sluice.actors.group.GroupResponse.JoinedMember;
import io.sluice.actors.group.GroupResponse.Left;
import io.sluice.actors.group.GroupResponse.LeftMember;
import io.sluice.actors.group.GroupResponse.Outcome;
import io.sluice.actors.group.GroupResponse.ShareOffsetsDeleted;
import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.StreamsMemberDescribed;
import io.sluice.actors.group.GroupResponse.Synced;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.TopicRights;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.Subtopology;
import io.sluice.actors.partition.Enrolment;
import io.sluice.cluster.relay.Envelope;
import io.sluice.log.ErrorCode;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GroupCodecTest {
    private static final UUID ID = new UUID(3, 4);
    private static final Bytes BYTES = Bytes.of(new byte[] {1, 2, 3});
    private static final PartitionKey PARTITION = new PartitionKey("orders", 7);

    /** One of each kind, and what may be answered to it. */
    private static Map<GroupRequest<?>, GroupResponse> all() {
        Map<GroupRequest<?>, GroupResponse> all = new LinkedHashMap<>();
        all.put(
                new Join(
                        "g",
                        "m",
                        "i",
                        "c",
                        "/h",
                        true,
                        false,
                        10,
                        20,
                        "consumer",
                        List.of(new Protocol("range", BYTES)),
                        "why"),
                new Joined(
                        ErrorCode.NONE,
                        4,
                        "consumer",
                        "range",
                        "m",
                        true,
                        "m",
                        List.of(new JoinedMember("m", "i", BYTES))));
        all.put(
                new Join("g", "", null, "", "", false, true, 10, 20, "", List.of(), null),
                Joined.refused(ErrorCode.MEMBER_ID_REQUIRED, "m"));
        all.put(
                new Sync("g", 4, "m", null, "consumer", null, Map.of("m", BYTES)),
                new Synced(ErrorCode.NONE, "consumer", "range", BYTES));
        all.put(new Heartbeat("g", 4, "m", null), new Outcome(ErrorCode.REBALANCE_IN_PROGRESS));
        all.put(
                new Leave("g", List.of(new Leaver("m", null, "why"))),
                new Left(ErrorCode.NONE, List.of(new LeftMember("m", "i", ErrorCode.UNKNOWN_MEMBER_ID))));
        all.put(
                new Commit("g", 4, "m", null, -1, true, List.of(new NewOffset("orders", ID, 7, 99, 3, null))),
                new Committed(ErrorCode.NONE, Map.of(PARTITION, ErrorCode.ILLEGAL_GENERATION)));
        all.put(
                new FetchOffsets("g", List.of(PARTITION)),
                new FetchedOffsets(ErrorCode.NONE, Map.of(PARTITION, new CommittedOffset(9, 3, "m", 5, -1, ID))));
        all.put(new FetchOffsets("g", null), new FetchedOffsets(ErrorCode.NOT_COORDINATOR, Map.of()));
        all.put(new DeleteOffsets("g", List.of(PARTITION)), new Committed(ErrorCode.GROUP_ID_NOT_FOUND, Map.of()));
        for (Enrolment.Mode mode : Enrolment.Mode.values()) {
            all.put(
                    new TransactionalCommit(
                            "g",
                            new Enrolment("app", 8, (short) 2, mode),
                            4,
                            "m",
                            "i",
                            List.of(new NewOffset("orders", ID, 7, 99, 3, "x"))),
                    new Committed(ErrorCode.NONE, Map.of(PARTITION, ErrorCode.NONE)));
        }
        all.put(new DeleteGroup("g"), new Outcome(ErrorCode.NONE));
        all.put(
                new Describe("g"),
                new Described(
                        ErrorCode.NONE,
                        "g",
                        "Stable",
                        "consumer",
                        "range",
                        List.of(new DescribedMember("m", null, "c", "/h", BYTES, Bytes.EMPTY))));
        addEpochGroups(all);
        addStreamsGroups(all);
        return all;
    }

    private static void addEpochGroups(Map<GroupRequest<?>, GroupResponse> all) {
        PartitionSet partitions = PartitionSet.of(Map.of(ID, List.of(1, 2)));
        all.put(
                new EpochHeartbeat(
                        GroupType.CONSUMER,
                        "g",
                        "m",
                        3,
                        "i",
                        "r",
                        "c",
                        "/h",
                        9,
                        Set.of("t"),
                        "x.*",
                        "range",
                        partitions,
                        TopicRights.NONE),
                new Assigned(ErrorCode.NONE, null, "m", 4, 500, partitions));
        all.put(
                EpochHeartbeat.shareAll("g", "m", 1, "c", "/h", null),
                Assigned.refused(ErrorCode.UNKNOWN_MEMBER_ID, "why"));
        var member = new EpochMemberDescribed(
                "m", "i", "r", 2, "c", "/h", List.of("t"), "x", partitions, PartitionSet.EMPTY, true);
        all.put(
                new DescribeEpochGroup("g", GroupType.SHARE),
                new EpochGroupDescribed(ErrorCode.NONE, null, "Stable", 3, 2, "simple", List.of(member), partitions));
        all.put(
                new Describe("s"),
                new Described(ErrorCode.NONE, "s", "Empty", "share", "simple", List.of(), GroupType.SHARE));
        all.put(
                new AlterShareOffsets("g", Map.of(PARTITION, 7L)),
                new Committed(ErrorCode.NONE, Map.of(PARTITION, ErrorCode.NONE)));
        all.put(
                new DeleteShareOffsets("g", List.of("t")),
                new ShareOffsetsDeleted(ErrorCode.NONE, Map.of("t", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)));
    }

    private static void addStreamsGroups(Map<GroupRequest<?>, GroupResponse> all) {
        var topology = new Topology(
                1, List.of(new Subtopology("0", List.of("t"), List.of(), List.of(), List.of(), List.of())));
        var tasks = new Tasks(Map.of("0", List.of(1, 2)), Map.of("0", List.of(3)));
        var full = new StreamsProfile(1, "p", new Endpoint("h", 80), Map.of("zone", "a"));
        var bare = new StreamsProfile(0, "q", null, Map.of());
        var members = List.of(
                new StreamsMemberDescribed("m", "i", "r", 2, "c", "/h", full, tasks, Tasks.NONE),
                new StreamsMemberDescribed("n", null, null, 3, "c", "/h", bare, Tasks.NONE, tasks));
        var statuses = List.of(new Status(Status.Code.MISSING_SOURCE_TOPICS, "t"));
        all.put(
                new DescribeStreamsGroup("g"),
                new StreamsGroupDescribed(ErrorCode.NONE, null, "NotReady", 3, 2, topology, statuses, members));
        all.put(new DescribeStreamsGroup("gone"), StreamsGroupDescribed.refused(ErrorCode.GROUP_ID_NOT_FOUND, "why"));
    }

    @Test
    void everyKindOfRequestThatNodesSendIsThere() {
        assertThat(all().keySet().stream().map(Object::getClass).collect(Collectors.toSet()))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(GroupRequest.class.getPermittedSubclasses())
                        .filter(kind -> kind != StreamsHeartbeat.class)
                        .collect(Collectors.toSet()));
    }

    @Test
    void requestsAndAnswersComeBackAsTheyWere() {
        all().forEach((request, response) -> {
            assertThat(GroupCodec.decode(GroupCodec.encode(request))).isEqualTo(request);
            assertThat((Object) GroupCodec.decodeAnswer(request, GroupCodec.encodeAnswer(request, response)))
                    .isEqualTo(response);
        });
    }

    @Test
    void messagesComeBackAsTheyWere() {
        Envelope.Question question = new Envelope.Question(3, 77, new byte[] {5, 6});
        Envelope.Question back = (Envelope.Question) Envelope.decode(Envelope.QUESTION, Envelope.encode(question));
        assertThat(back.from()).isEqualTo(3);
        assertThat(back.id()).isEqualTo(77);
        assertThat(back.bytes()).containsExactly(5, 6);
        assertThat(Envelope.decode(Envelope.CANCEL, Envelope.encode(new Envelope.Cancel(3, 8))))
                .isEqualTo(new Envelope.Cancel(3, 8));
    }

    @Test
    void aRequestForStableOffsetsAndItsAnswerArrive() {
        FetchOffsets stable = new FetchOffsets("g", List.of(PARTITION), true);
        FetchedOffsets unstable = new FetchedOffsets(ErrorCode.NONE, Map.of(), Set.of(PARTITION));

        assertThat(GroupCodec.decode(GroupCodec.encode(stable))).isEqualTo(stable);
        assertThat(GroupCodec.decodeAnswer(stable, GroupCodec.encodeAnswer(stable, unstable)))
                .isEqualTo(unstable);
    }

    @Test
    void whatIsCutShortOrUnknownIsRefused() {
        all().keySet().forEach(request -> {
            byte[] whole = GroupCodec.encode(request);
            for (int length = 0; length < whole.length; length++) {
                byte[] cut = Arrays.copyOf(whole, length);
                assertThatThrownBy(() -> GroupCodec.decode(cut)).isInstanceOf(RuntimeException.class);
            }
        });
        assertThatThrownBy(() -> GroupCodec.decode(new byte[] {99, 0, 0, 0, 0, 0}))
                .hasMessage("unknown type of group request: 99");
        assertThatThrownBy(() -> Envelope.decode(Envelope.ANSWER, new byte[] {1}))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
