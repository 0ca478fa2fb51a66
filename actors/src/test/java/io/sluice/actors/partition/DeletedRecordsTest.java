/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaMessage.Fetch;
import io.sluice.log.TierMark;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Deleting records frees the disks of the followers too. */
class DeletedRecordsTest {
    @Test
    void aWaitingFollowerHearsOfItAlthoughNoRecordFollows() throws Exception {
        try (PartitionRig rig = new PartitionRig()) {
            // Given a follower that has the only record, and knows that it is committed
            ActorRef<PartitionCommand> replica = rig.spawn(0);
            PartitionHandle leader = rig.awaitLead();
            PartitionRig.append(leader, 10).get();
            BlockingQueue<ReplicaMessage.Answer> answers = new LinkedBlockingQueue<>();
            Fetch fetch = new Fetch(leader.leaderEpoch(), 1, 2, Fetch.LEADER, 1, -1, true, false, 1);
            replica.tell(new PartitionCommand.FetchFromReplica(2, fetch, (answer, log) -> answers.add(answer)));

            // When
            leader.deleteRecords(1, (error, logStart) -> {});

            // Then
            assertThat(PartitionRig.next(answers))
                    .isEqualTo(new ReplicaMessage.Records(leader.leaderEpoch(), 2, 1, 1, 1, false, TierMark.NONE));
        }
    }
}
