/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import static io.sluice.testing.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.sluice.actors.tree.Branch;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.node.Guardian;
import io.sluice.node.NodeFailure;
import io.sluice.node.NodeOptions;
import io.sluice.node.Service;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A child of each branch fails in a running node. */
class GuardianTest {
    private static final Service NEVER_DRAINED = (_, _) -> new Service.Instance() {
        @Override
        public CompletionStage<Void> drain() {
            return new CompletableFuture<>();
        }
    };

    private final List<String> stopped = new CopyOnWriteArrayList<>();
    private RunningNode node;
    private Map<String, Branch> branches;

    @BeforeEach
    void start(@TempDir Path data) {
        NodeOptions options = NodeOptions.of(BrokerSettings.parse(NodeSettings.of(Map.of())), data);
        node = (RunningNode) resultOf(NodeStart.start(options.withServices(List.of(NEVER_DRAINED))));
        Guardian.Tree tree = node.parts.tree;
        branches = Map.of(
                "membership", tree.membership(),
                "metadata", tree.metadata(),
                "replicas", tree.replicas(),
                "services", tree.services());
    }

    @AfterEach
    void stop() {
        resultOf(node.stop());
    }

    @ParameterizedTest
    @ValueSource(strings = {"membership", "metadata"})
    void aFailureOfAPartThatTheNodeNeedsStopsIt(String branch) {
        ActorRef<Runnable> child = childOf(branch);
        CompletionStage<Void> handOver = node.handOver();

        child.tell(GuardianTest::fail);

        resultOf(node.whenStopped());
        resultOf(handOver);
        assertThat(NodeFailure.describe(node.actorSystem()))
                .contains("the actor /user/" + branch
                        + "/child has failed: java.lang.IllegalStateException: a planted bug");
    }

    @Test
    void aReplicaStopsAloneAndAServiceTakesItsNextMessage() {
        ActorRef<Runnable> service = childOf("services");
        var next = new CompletableFuture<Void>();

        childOf("replicas").tell(GuardianTest::fail);
        service.tell(GuardianTest::fail);
        service.tell(() -> next.complete(null));

        resultOf(next);
        await().until(() -> stopped.contains("replicas"));
        assertThat(stopped).containsExactly("replicas");
        assertThat(resultOf(node.quorum(60_000)).leader()).isEqualTo(node.id());
        assertThat(node.leader(EntityIds.METADATA_TOPIC_ID, 0)).isNotNull();
        assertThat(node.isStopping()).isFalse();
    }

    @Test
    void aServiceThatCannotStartStopsTheNode() {
        Behavior<Void> broken = Behaviors.setup(_ -> {
            throw new IllegalStateException("a planted bug");
        });

        branches.get("services").spawnAndWait(broken, "broken", Props.empty());

        resultOf(node.whenStopped());
        assertThat(NodeFailure.describe(node.actorSystem()).orElseThrow()).contains("/user/services/broken has failed");
    }

    @Test
    void theBranchesStopInOrderAndStartNothingMore() {
        branches.keySet().forEach(this::childOf);

        resultOf(node.stop());

        assertThat(stopped).containsExactly("services", "replicas", "metadata", "membership");
        assertThatThrownBy(() -> childOf("services")).hasRootCauseMessage("the node is stopping");
    }

    private static void fail() {
        throw new IllegalStateException("a planted bug");
    }

    /** An actor that runs its messages. */
    private ActorRef<Runnable> childOf(String branch) {
        Behavior<Runnable> child = Behaviors.receive(Runnable.class)
                .onAnyMessage(task -> {
                    task.run();
                    return Behaviors.same();
                })
                .onSignal(PostStop.class, _ -> {
                    stopped.add(branch);
                    return Behaviors.same();
                })
                .build();
        return branches.get(branch).spawnAndWait(child, "child", Props.empty());
    }
}
