/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.sluice.cluster.sharding.ReplicaAllocationStrategy;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClusterSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Akka's configuration of one node: {@code sluice-node.conf} with what is this node's own on top. System properties have no say. */
public final class AkkaConfig {
    /** The method of Akka Discovery that asks Kubernetes. */
    public static final String KUBERNETES_API = "kubernetes-api";

    private AkkaConfig() {}

    /** Starts to parse Akka's defaults on another thread. That takes a tenth of the start, and the library keeps the result. */
    public static void prefetch() {
        Thread thread =
                new Thread(() -> ConfigFactory.defaultReference(AkkaConfig.class.getClassLoader()), "akka-defaults");
        thread.setDaemon(true);
        thread.start();
    }

    public static Config of(BrokerSettings settings, String akkaHost, int akkaPort) {
        ClassLoader loader = AkkaConfig.class.getClassLoader();
        Config own = ConfigFactory.parseMap(Map.of(
                "akka.remote.artery.canonical.hostname",
                akkaHost,
                "akka.remote.artery.canonical.port",
                akkaPort,
                "akka.remote.artery.transport",
                settings.security().clusterTls() ? "tls-tcp" : "tcp",
                "akka.cluster.roles",
                List.of("broker", ReplicaAllocationStrategy.ROLE_PREFIX + settings.nodeId())));

        return own.withFallback(
                        settings.cluster().hasSeeds()
                                ? several(settings, loader)
                                : ConfigFactory.parseResources(loader, "sluice-single.conf"))
                .withFallback(ConfigFactory.parseResources(loader, "sluice-node.conf"))
                .withFallback(ConfigFactory.defaultReference(loader))
                .resolve();
    }

    /** What only a node with others around it needs. */
    private static Config several(BrokerSettings settings, ClassLoader loader) {
        ClusterSettings cluster = settings.cluster();
        Duration interval = Duration.ofMillis(cluster.heartbeatIntervalMs());
        return ConfigFactory.parseMap(Map.of(
                        "sluice.downing.broker", settings.nodeId(),
                        "sluice.downing.minority-grace", Duration.ofMillis(cluster.minorityGraceMs()),
                        "akka.cluster.failure-detector.heartbeat-interval", interval,
                        "akka.cluster.failure-detector.expected-response-after", interval,
                        "akka.cluster.failure-detector.acceptable-heartbeat-pause",
                                Duration.ofMillis(cluster.heartbeatPauseMs()),
                        "akka.cluster.failure-detector.start-pause", Duration.ofMillis(cluster.startPauseMs())))
                .withFallback(cluster.discovery().map(AkkaConfig::kubernetes).orElse(ConfigFactory.empty()))
                .withFallback(ConfigFactory.parseResources(loader, "sluice-cluster.conf"));
    }

    private static Config kubernetes(ClusterSettings.KubernetesApi api) {
        return ConfigFactory.parseMap(Map.of(
                        "use-raw-ip", true,
                        // a format, of which nothing is wanted
                        "pod-label-selector", api.selector().replace("%", "%%"),
                        "api-ca-path", api.credentials() + "/ca.crt",
                        "api-token-path", api.credentials() + "/token",
                        "pod-namespace-path", api.credentials() + "/namespace"))
                .atPath("akka.discovery." + KUBERNETES_API);
    }
}
