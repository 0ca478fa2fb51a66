/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaState;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica that moves to another broker may come back, and must not vote for the log that it had. */
class RemovedReplicaTest {
    private static final ReplicaKey KEY = new ReplicaKey(PartitionRig.TOPIC, 0);
    private static final ReplicaState IN_SYNC = new ReplicaState(3, 3);
    private static final PartitionCommand REMOVE = new PartitionCommand.Delete(() -> {}, false);

    private final PartitionRig rig = new PartitionRig();
    private ActorRef<PartitionCommand> replica;

    @BeforeEach
    void aReplicaWhoseLogOpens() {
        rig.opening = new CountDownLatch(1);
        replica = rig.spawnFollower(0);
        rig.states.put(KEY, IN_SYNC, failure -> {});
    }

    @AfterEach
    void stopTheRig() {
        rig.close();
    }

    private ReplicaState finalState() throws InterruptedException {
        PartitionRig.next(rig.stopped);
        return rig.states.get(KEY);
    }

    @Test
    void itForgetsALogThatIsStillOpening() throws Exception {
        replica.tell(REMOVE);
        rig.opening.countDown();

        assertThat(finalState()).isEqualTo(IN_SYNC.withoutLog());
        assertThat(rig.store(0).deleted).isTrue();
    }

    @Test
    void itForgetsALogThatCannotBeOpened() throws Exception {
        rig.openFailure = new IOException("input/output error");

        replica.tell(REMOVE);
        rig.opening.countDown();

        assertThat(finalState()).isEqualTo(IN_SYNC.withoutLog());
    }
}
