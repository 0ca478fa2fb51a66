/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A candidate whose voters take long to answer. */
class SlowElectionTest implements ReplicaLink {
    /** Together, the pauses before these retries are longer than any pause before a new candidacy. */
    private static final int RETRIES = 5;

    private final PartitionRig rig = new PartitionRig();
    private final BlockingQueue<ReplicaMessage.Prepare> prepares = new LinkedBlockingQueue<>();
    private final BlockingQueue<Integer> nominees = new LinkedBlockingQueue<>();

    @AfterEach
    void stopTheRig() {
        rig.close();
    }

    @Test
    void aCandidacyThatReplacedAnotherWaitsForItsAnswers() throws Exception {
        // Given
        rig.link = this;
        ActorRef<PartitionCommand> replica = rig.spawnFollower(0);
        replica.tell(PartitionCommand.Campaign.INSTANCE);
        ReplicaMessage.Prepare first = PartitionRig.next(prepares);

        // When
        replica.tell(PartitionCommand.Campaign.INSTANCE);

        // Then
        ReplicaMessage.Prepare second = first;
        while (second.equals(first)) {
            second = PartitionRig.next(prepares);
        }
        for (int i = 0; i < RETRIES; i++) {
            assertThat(PartitionRig.next(prepares)).isEqualTo(second);
        }
    }

    @Test
    void aReplicaCampaignsItselfIfItsNomineeDoesNot() throws Exception {
        rig.link = this;

        rig.spawnFollower(0).tell(new PartitionCommand.Nominate(3));

        assertThat(PartitionRig.next(prepares)).isNotNull();
        assertThat(nominees).hasSizeGreaterThan(1).containsOnly(3);
    }

    @Override
    public void send(int broker, ReplicaKey key, ReplicaMessage message) {
        if (broker == 2 && message instanceof ReplicaMessage.Prepare prepare) {
            prepares.add(prepare);
        } else if (message instanceof ReplicaMessage.TakeOver) {
            nominees.add(broker);
        }
    }

    @Override
    public void fetch(int broker, ReplicaKey key, ReplicaMessage.Fetch fetch) {}

    @Override
    public void cancel(ReplicaKey key) {}
}
