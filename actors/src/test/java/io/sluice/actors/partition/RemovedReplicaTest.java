/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A replica that moves to another broker may come back, and must not vote for the log that it had. */
class RemovedReplicaTest {
    private static final ReplicaKey KEY = new ReplicaKey(PartitionRig.TOPIC, 0);
    private static final ReplicaState IN_SYNC = new ReplicaState(3, 3);

    private final PartitionRig rig = new PartitionRig();
    private final CompletableFuture<Boolean> hasLogWhenDone = new CompletableFuture<>();
    private Path folder;

    enum Log {
        OPENING,
        FAILING_TO_OPEN,
        OFFLINE,
        OPEN,
        CLOSING
    }

    @BeforeEach
    void createTheFolder(@TempDir Path data) throws IOException {
        rig.topicFolder = data.resolve("t");
        folder = Files.createDirectories(rig.topicFolder.resolve("0"));
    }

    @AfterEach
    void stopTheRig() {
        rig.close();
    }

    @ParameterizedTest
    @EnumSource(Log.class)
    void itsLogIsForgottenAndGoneBeforeASuccessorCanStart(Log log) throws Exception {
        remove(replicaWith(log));

        assertThat(rig.states.get(KEY)).isEqualTo(IN_SYNC.withoutLog());
        assertThat(hasLogWhenDone).isCompletedWithValue(false);
    }

    @ParameterizedTest
    @EnumSource(Log.class)
    void itKeepsALogForWhichItsStoredStateStillVouches(Log log) throws Exception {
        ActorRef<PartitionCommand> replica = replicaWith(log);
        rig.storeFailure = new IOException("input/output error");

        remove(replica);

        rig.background.shutdown();
        await().until(rig.background::isTerminated);
        assertThat(hasLog()).isTrue();
        assertThat(rig.stores.values()).allMatch(store -> store.closed);
    }

    private ActorRef<PartitionCommand> replicaWith(Log log) throws InterruptedException {
        if (log == Log.FAILING_TO_OPEN || log == Log.OFFLINE) {
            rig.openFailure = new IOException("input/output error");
        }
        rig.opening = new CountDownLatch(1);
        ActorRef<PartitionCommand> replica = rig.spawnFollower(0);
        rig.states.put(KEY, IN_SYNC, failure -> {});
        if (log == Log.OPENING || log == Log.FAILING_TO_OPEN) {
            return replica;
        }
        rig.opening.countDown();
        if (log == Log.OFFLINE) {
            PartitionRig.next(rig.failures);
        } else {
            PartitionRig.next(rig.seeks);
        }
        if (log == Log.CLOSING) {
            rig.store(0).closing = new CountDownLatch(1);
            replica.tell(PartitionCommand.Stop.INSTANCE);
            await().until(() -> rig.store(0).closeBegun);
        }
        return replica;
    }

    private void remove(ActorRef<PartitionCommand> replica) throws InterruptedException {
        replica.tell(new PartitionCommand.Delete(() -> hasLogWhenDone.complete(hasLog()), false));
        rig.opening.countDown();
        rig.stores.values().forEach(store -> store.closing.countDown());
        PartitionRig.next(rig.stopped);
    }

    /** An open log is deleted through its store, any other with its folder. */
    private boolean hasLog() {
        return Files.exists(folder) && rig.stores.values().stream().noneMatch(store -> store.deleted);
    }
}
