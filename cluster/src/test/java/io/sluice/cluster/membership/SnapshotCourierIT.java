/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import io.sluice.cluster.membership.SnapshotCourier.Content;
import io.sluice.cluster.membership.SnapshotCourier.Fetch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Broker 1 fetches snapshots of several parts from broker 2. */
class SnapshotCourierIT {
    private static final class Snapshots implements SnapshotCourier.Store {
        volatile Supplier<Content> offered = () -> null;
        volatile ByteBuffer accepted;

        @Override
        public Content newest() {
            return offered.get();
        }

        @Override
        public void accept(ByteBuffer content, int from) {
            accepted = content;
        }
    }

    private static final Snapshots ONE = new Snapshots();
    private static final Snapshots TWO = new Snapshots();
    private static TestCluster cluster;
    private static ActorRef<SnapshotCourier.Command> receiver;
    private static ActorRef<SnapshotCourier.Command> sender;

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(2, List.of(1));
        receiver = courier(1, ONE);
        sender = courier(2, TWO);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static ActorRef<SnapshotCourier.Command> courier(int broker, Snapshots store) {
        Peers peers = new Peers(broker);
        ReplicaRouter.start(
                TestBranch.of(cluster.system(broker)), peers, new Leaderships(), (from, key, message) -> {});
        await().until(() -> !peers.brokers().isEmpty());
        return SnapshotCourier.start(TestBranch.of(cluster.system(broker)), peers, store);
    }

    private static Content snapshot(long endOffset) {
        byte[] bytes = new byte[300_000];
        new Random(endOffset).nextBytes(bytes);
        return new Content(endOffset, ByteBuffer.wrap(bytes));
    }

    /** Returns the failure, or null. */
    private static String fetch(long endOffsetMin) {
        ONE.accepted = null;
        CompletableFuture<String> failure = new CompletableFuture<>();
        receiver.tell(new Fetch(2, endOffsetMin, failure::complete));
        await().until(failure::isDone);
        return failure.join();
    }

    @Test
    void aSnapshotThatIsReplacedOnTheWayIsNotMixedWithTheNewOne() {
        TWO.offered = () -> {
            TWO.offered = () -> snapshot(20);
            // Another transfer makes the sender forget the snapshot whose first part it is about to send.
            sender.tell(new SnapshotMessage.Ask(1, 0, SnapshotMessage.UNKNOWN, 0));
            return snapshot(10);
        };

        assertThat(fetch(10)).isNull();
        assertThat(ONE.accepted).isEqualTo(snapshot(20).bytes());
    }

    @Test
    void aSnapshotThatEndsBeforeTheLogBeginsIsNotTaken() {
        TWO.offered = () -> snapshot(10);

        assertThat(fetch(11)).contains("too old");
        assertThat(ONE.accepted).isNull();
    }
}
