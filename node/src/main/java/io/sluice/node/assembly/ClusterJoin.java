/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import io.sluice.actors.tree.Branch;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.membership.ClusterDoor;
import io.sluice.cluster.membership.DiscoveredSeeds;
import io.sluice.cluster.membership.SeedSource;
import io.sluice.cluster.system.AkkaConfig;
import io.sluice.node.directory.DataDirectory;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClusterSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** How a node gets into its cluster: without seeds it is one by itself, at once. */
final class ClusterJoin {
    private ClusterJoin() {}

    /** Completes when the node is in, or with a {@link StartupException} if it is refused. */
    static CompletionStage<Void> enter(
            Branch membership, BrokerSettings settings, DataDirectory directory, boolean hasMetadata) {
        ActorSystem<?> system = membership.system();
        Cluster cluster = Cluster.get(system);
        Address self = cluster.selfAddress();
        if (!settings.cluster().hasSeeds()) {
            cluster.join(self);
            return CompletableFuture.completedFuture(null);
        }
        SeedSource seeds;
        try {
            seeds = seeds(system, settings);
        } catch (StartupException unusable) {
            return CompletableFuture.failedFuture(unusable);
        }
        return ClusterDoor.enter(
                        membership,
                        new ClusterDoor.Visitor(
                                settings.nodeId(), seeds, directory::clusterId, hasMetadata, ClusterDoor.LISTEN))
                .exceptionally(failure -> {
                    Throwable refused = failure instanceof CompletionException ? failure.getCause() : failure;
                    throw new CompletionException(new StartupException(refused.getMessage()));
                });
    }

    private static SeedSource seeds(ActorSystem<?> system, BrokerSettings settings) {
        Optional<ClusterSettings.KubernetesApi> kubernetes = settings.cluster().discovery();
        if (kubernetes.isPresent()) {
            checkReadable(kubernetes.get());
            return new DiscoveredSeeds(system, AkkaConfig.KUBERNETES_API);
        }
        Address self = Cluster.get(system).selfAddress();
        return SeedSource.of(settings.cluster().seeds().stream()
                .map(seed -> new Address(self.protocol(), self.system(), seed.host(), seed.port()))
                .toList());
    }

    private static void checkReadable(ClusterSettings.KubernetesApi kubernetes) {
        for (String name : List.of("ca.crt", "token", "namespace")) {
            Path file = Path.of(kubernetes.credentials(), name);
            if (!Files.isReadable(file)) {
                throw new StartupException("sluice.cluster.discovery=" + AkkaConfig.KUBERNETES_API + ": can't read "
                        + file + "; Kubernetes creates it in pods that have a service account");
            }
        }
    }
}
