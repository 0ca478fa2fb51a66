/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.repair.CompactionMarks;
import io.sluice.actors.repair.RepairAnswer;
import io.sluice.actors.repair.RepairRequest;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RepairCodecTest {
    @Test
    void everyRequestComesBackAsItWasSent() {
        ReplicaKey key = new ReplicaKey(new UUID(1, 2), 3);
        List<RepairRequest> requests = List.of(
                new RepairRequest.Read(4, 5, List.of(new LogView.EpochEnd(6, 7)), new CompactionMarks(9, 8)),
                new RepairRequest.Check(10));

        for (RepairRequest request : requests) {
            assertThat(RepairCodec.decodeRequest(RepairCodec.encodeRequest(key, request)))
                    .isEqualTo(new RepairCodec.Addressed(key, request));
        }
    }

    @Test
    void everyAnswerComesBackAsItWasSent() {
        List<RepairAnswer> answers = new ArrayList<>(List.of(RepairAnswer.Unknown.values()));
        answers.add(new RepairAnswer.Lacks(4));
        answers.add(new RepairAnswer.Copy(new VerifiedBatches(ByteBuffer.wrap(new byte[] {1, 2, 3}), 5), true));

        for (RepairAnswer answer : answers) {
            assertThat(RepairCodec.decodeAnswer(RepairCodec.encodeAnswer(answer)))
                    .isEqualTo(answer);
        }
    }
}
