/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each digit in a table is a node. The voters have version 2, and the nodes 1 to 4 are registered. */
class VoterChangesTest {
    private static final Decision<ErrorCode> WRITE =
            new Decision<>(List.of(new MetadataRecord.ProducerIdsAllocated(1)), ErrorCode.NONE);

    private final TieredMetadata cluster = new TieredMetadata().start(1, 2, 3, 4);

    @ParameterizedTest
    @CsvSource({"3, +1, 13, 31", "123, +4, 124, 1234", "123, -3, 12, 12", "12, -1, 12, 2"})
    void aChangeIsWritten(String voters, int change, String caughtUp, String next) {
        Decision<Outcome> decision = decide(voters, change, 2, replicas(2, caughtUp, caughtUp));

        assertThat(decision.records()).containsExactly(record(3, next));
        assertThat(decision.answer().error()).isEqualTo(VoterChanges.PENDING);
    }

    @ParameterizedTest
    @CsvSource({
        "12,  +3, 2, 1, 123,  123, REASSIGNMENT_IN_PROGRESS, yet to confirm",
        "12,  +2, 2, 1, 12,   12,  REASSIGNMENT_IN_PROGRESS, yet to confirm",
        "123, +4, 2, 2, 1234, 123, REASSIGNMENT_IN_PROGRESS, [4] have not caught up",
        "123, -3, 2, 2, 123,  13,  REASSIGNMENT_IN_PROGRESS, [2] have not caught up",
        "1,   +5, 2, 2, 15,   15,  REASSIGNMENT_IN_PROGRESS, not registered",
        "123, -3, 2, 2, 13,   13,  INVALID_REQUEST, no majority without [2]",
        "1,   +2, 2, 2, 1,    1,   INVALID_REQUEST, not running",
        "1,   -1, 2, 2, 12,   12,  INVALID_REQUEST, only voter",
        "1,   +2, 0, 2, 12,   12,  INVALID_REQUEST, Another request",
        "12,  +2, 2, 2, 12,   12,  DUPLICATE_VOTER, already",
        "12,  -3, 2, 2, 12,   12,  VOTER_NOT_FOUND, not a voter"
    })
    void aChangeWaitsOrIsRefused(
            String voters,
            int change,
            int askedAt,
            int inForce,
            String live,
            String caughtUp,
            ErrorCode error,
            String reason) {
        Decision<Outcome> decision = decide(voters, change, askedAt, replicas(inForce, live, caughtUp));

        assertThat(decision.records()).isEmpty();
        assertThat(decision.answer().error()).isEqualTo(error);
        assertThat(decision.answer().message()).contains(reason);
    }

    @Test
    void aRepeatedRequestIsDoneWhenItsVotersAreInForce() {
        assertThat(decide("12", 2, 1, replicas(2, "12", "12"))).isEqualTo(Decision.nothing(Outcome.DONE));
    }

    @Test
    void votersAreRecordedOnlyIfTheMetadataLacksThem() {
        MetadataRecord.VotersSet known = record(3, "123");

        assertThat(VoterChanges.recording(known.set(), cluster.image(), WRITE).records())
                .contains(known);
        assertThat(VoterChanges.recording(known.set(), image("12"), WRITE).records())
                .contains(known);
        assertThat(VoterChanges.recording(record(2, "12").set(), image("12"), WRITE))
                .isEqualTo(WRITE);
    }

    @Test
    void aSnapshotHasTheVoters() throws IOException {
        ClusterImage image = image("312");

        ImageSnapshot snapshot = ImageSnapshot.decode(new ImageSnapshot(image, 0).encode(), "snapshot");

        assertThat(snapshot.image().voters()).contains(record(2, "312").set());
    }

    private Decision<Outcome> decide(String voters, int change, int askedAt, VoterChanges.Replicas replicas) {
        var request = new ControllerRequest.ChangeVoter(Math.abs(change), change > 0, askedAt, 0);
        return VoterChanges.decide(image(voters), request, replicas);
    }

    private ClusterImage image(String voters) {
        return cluster.image().with(List.of(record(2, voters)), 2);
    }

    private static MetadataRecord.VotersSet record(int version, String voters) {
        return new MetadataRecord.VotersSet(new ReplicaSet(version, nodes(voters)));
    }

    private static VoterChanges.Replicas replicas(int inForce, String live, String caughtUp) {
        return new VoterChanges.Replicas(inForce, Set.copyOf(nodes(live)), Set.copyOf(nodes(caughtUp)));
    }

    private static List<Integer> nodes(String digits) {
        return digits.chars().mapToObj(digit -> digit - '0').toList();
    }
}
