/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.membership.DoorMessage.Knock;
import io.sluice.cluster.membership.DoorMessage.Opened;
import io.sluice.cluster.membership.DoorMessage.Waits;
import io.sluice.cluster.metadata.ByteWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Builds before metadata level 11 know only the first fields of each message. */
class OlderBuildsTest {
    private static final List<Integer> VOTERS = List.of(1, 2, 3);

    private final byte[] knock = sender().string("id").i32List(VOTERS).toBytes();
    private final byte[] opened = sender().toBytes();
    private final byte[] waits = sender().i32(1).toBytes();
    private final JoinRule rule = new JoinRule(1, MemoryVoterStore.ofFlag(VOTERS), () -> "id", true);

    @Test
    void newFieldsFollowThoseThatTheyRead() {
        VoterView view = new VoterView("id", VOTERS, 7, VoterView.Source.STORED, false, true);
        Map<DoorMessage, byte[]> beginnings = Map.of(
                new Knock(2, "b", 9, view, true), knock,
                new Opened(2, "b", 9, view, 77), opened,
                new Waits(2, "b", 9, 1, view), waits);

        beginnings.forEach((message, beginning) -> {
            byte[] bytes = DoorMessage.encode(message);
            assertThat(bytes).startsWith(beginning);
            assertThat(DoorMessage.decode(DoorMessage.manifest(message), bytes)).isEqualTo(message);
        });
    }

    @Test
    void votesKeepTheirBytesUntilTheVotersChange() {
        Set<GoneVotes.Process> gone = Set.of(new GoneVotes.Process(3, 4));
        GoneVotes later = new GoneVotes(2, gone, Optional.of(new ReplicaSet(5, VOTERS)), 4);

        assertThat(GoneVotes.encode(GoneVotes.first(2, gone)))
                .isEqualTo(HexFormat.of().parseHex("0000000200000001000000030000000000000004"));
        assertThat(GoneVotes.decode(GoneVotes.encode(later))).isEqualTo(later);
    }

    @Test
    void theirSupportFoundsACluster() {
        Waits theirs = (Waits) DoorMessage.decode("K3", waits);

        rule.onWaits(2, theirs.supports(), theirs.view(), 0);

        assertThat(rule.founds(0)).isTrue();
    }

    @Test
    void theirClusterIsJoined() {
        assertThat(rule.onOpened(2, ((Opened) DoorMessage.decode("K2", opened)).view(), 0))
                .isTrue();
    }

    @Test
    void theyAreLetInOnlyWithTheSameVoters() {
        assertThat(rule.conflictsWith(((Knock) DoorMessage.decode("K1", knock)).view(), 0))
                .isFalse();
        assertThat(rule.conflictsWith(VoterView.ofOlderBuild(null, List.of(1)), 0))
                .isTrue();
    }

    private static ByteWriter sender() {
        return new ByteWriter().i32(2).string("b").i32(9);
    }
}
