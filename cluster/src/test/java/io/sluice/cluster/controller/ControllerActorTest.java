/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import io.sluice.actors.partition.AppendReply;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.controller.ControllerDirectory.Answer;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.MetadataBatches;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.cluster.sharding.FakeLeader;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.testing.Patience;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The controller when its log does not take what it has decided. */
class ControllerActorTest {
    private static final ControllerRequest.Bootstrap REQUEST = new ControllerRequest.Bootstrap("c", 8, List.of(1));

    private final ActorTestKit kit = ActorTestKit.create();
    private final ControllerDirectory directory = new ControllerDirectory();
    private final ControllerActor.Parts parts = new ControllerActor.Parts(
            new ControllerCore(new ControllerCoreTest.Rules(), new PartitionLimits(10, 100, 0), UUID::randomUUID),
            new MetadataPublisher(),
            directory,
            new MetadataBatches(InstantSource.system()),
            10,
            new RelayMeters(),
            () -> Set.of(1),
            () -> ReplicaSet.first(List.of(1)));

    /** A log that grows by one offset with each append, and commits none. */
    private static final class Log extends FakeLeader {
        private final AtomicLong end = new AtomicLong();
        private final ErrorCode answer;
        private volatile boolean closed;

        Log(ErrorCode answer) {
            super(new UUID(0, 1), 0);
            this.answer = answer;
        }

        @Override
        public boolean isClosed() {
            return closed;
        }

        @Override
        public LogView view() {
            return (LogView) Proxy.newProxyInstance(
                    LogView.class.getClassLoader(),
                    new Class<?>[] {LogView.class},
                    (view, method, arguments) -> end.get());
        }

        @Override
        public void append(ByteBuffer batches, AppendOrigin origin, short acks, int timeoutMs, AppendReply reply) {
            end.incrementAndGet();
            reply.onAppended(new AppendResult.Rejected(answer, "not committed"));
        }
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aRequestThatComesAfterTheLeadershipIsLeftToTheNextController() {
        start(new Log(ErrorCode.NOT_LEADER_OR_FOLLOWER));

        Answer<ErrorCode> answer = Patience.resultOf(directory.askHere(REQUEST));

        // Without an offset, the relay asks again.
        assertThat(answer).isEqualTo(new Answer<>(ErrorCode.NOT_CONTROLLER, -1));
    }

    @Test
    void nothingIsDecidedWhileAChangeThatTimedOutMayStillBeCommitted() {
        // Given
        Log log = new Log(ErrorCode.REQUEST_TIMED_OUT);
        start(log);
        assertThat(Patience.resultOf(directory.askHere(REQUEST)).value()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);

        // When the client retries. The second request needs no decision, so its answer shows that the first has been
        // looked at.
        CompletionStage<Answer<ErrorCode>> retry = directory.askHere(REQUEST);
        Patience.resultOf(directory.askHere(new ControllerRequest.DescribeQuorum()));

        // Then
        assertThat(log.end).hasValue(1);
        assertThat(retry).isNotDone();
    }

    @Test
    void theControllerOfAnEarlierEpochThatStartsLateChangesNothing() {
        // Given
        ActorRef<ControllerCommand> current = start(new Log(ErrorCode.REQUEST_TIMED_OUT));
        Log earlier = new Log(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        earlier.closed = true;

        // When
        kit.stop(kit.spawn(ControllerActor.create(earlier, parts)));

        // Then
        assertThat(directory.current()).isEqualTo(current);
    }

    private ActorRef<ControllerCommand> start(Log log) {
        ActorRef<ControllerCommand> controller = kit.spawn(ControllerActor.create(log, parts));
        Awaitility.await().until(directory::isHere);
        return controller;
    }
}
