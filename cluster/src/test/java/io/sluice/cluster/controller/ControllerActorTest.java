/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.sluice.actors.partition.AppendReply;
import io.sluice.cluster.FakeLeader;
import io.sluice.cluster.controller.ControllerDirectory.Answer;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.MetadataBatches;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.testing.node.Nodes;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The controller between the end of its log's leadership and its own end. */
class ControllerActorTest {
    private final ActorTestKit kit = ActorTestKit.create();
    private final ControllerDirectory directory = new ControllerDirectory();

    /** An empty log that is not led any more. */
    private static final class Resigned extends FakeLeader {
        Resigned() {
            super(new UUID(0, 1), 0);
        }

        @Override
        public LogView view() {
            return (LogView) Proxy.newProxyInstance(
                    LogView.class.getClassLoader(), new Class<?>[] {LogView.class}, (view, method, arguments) -> 0L);
        }

        @Override
        public void append(ByteBuffer batches, AppendOrigin origin, short acks, int timeoutMs, AppendReply reply) {
            reply.onAppended(new AppendResult.Rejected(ErrorCode.NOT_LEADER_OR_FOLLOWER, "not the leader"));
        }
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aRequestThatCanNotBeWrittenIsLeftToTheNextController() {
        // Given
        var parts = new ControllerActor.Parts(
                new ControllerCore(new ControllerCoreTest.Rules(), new PartitionLimits(10, 100), UUID::randomUUID),
                new MetadataPublisher(),
                directory,
                new MetadataBatches(InstantSource.system()),
                10,
                new RelayMeters(),
                () -> Set.of(1));
        kit.spawn(ControllerActor.create(new Resigned(), parts));
        Awaitility.await().until(directory::isHere);

        // When
        Answer<ErrorCode> answer = Nodes.await(directory.askHere(new ControllerRequest.Bootstrap("c", 8, List.of(1))));

        // Then: without an offset, the relay asks again
        assertThat(answer).isEqualTo(new Answer<>(ErrorCode.NOT_CONTROLLER, -1));
    }
}
