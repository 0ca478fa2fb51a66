/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.node;

import io.sluice.cluster.NodeOptions;
import io.sluice.cluster.SluiceNode;
import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.share.ShareGroups;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Starts and stops nodes. */
public final class Nodes {
    private Nodes() {}

    /** The options of a node with the {@link NodeSettings} and these. */
    public static NodeOptions options(Path data, Map<String, String> settings) {
        return NodeOptions.of(BrokerSettings.parse(NodeSettings.of(settings)), data)
                .withServices(List.of(ShareGroups.SERVICE));
    }

    /** A single node that is {@linkplain Readiness#awaitCluster ready}. */
    public static SluiceNode start(NodeOptions options) {
        SluiceNode node = await(SluiceNode.start(options));
        try {
            Readiness.awaitCluster(List.of(node));
            return node;
        } catch (RuntimeException | AssertionError notReady) {
            stop(List.of(node));
            throw notReady;
        }
    }

    /** Stops nodes at the same time. */
    public static void stop(List<SluiceNode> nodes) {
        awaitAll(nodes.stream().map(SluiceNode::stop).toList());
    }

    public static void awaitAll(List<? extends CompletionStage<?>> stages) {
        stages.forEach(Nodes::await);
    }

    public static <T> T await(CompletionStage<T> stage) {
        // A copy, so that the timeout does not complete a future of the node.
        CompletableFuture<T> copy = stage.toCompletableFuture().copy();
        return copy.orTimeout(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS).join();
    }
}
