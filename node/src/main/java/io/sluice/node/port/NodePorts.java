/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.port;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import com.typesafe.config.Config;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.membership.ClusterEngines;
import io.sluice.cluster.membership.SecurityProfile;
import io.sluice.node.Exposure;
import io.sluice.node.NodeOptions;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Findings;
import io.sluice.settings.ListenerSettings;
import io.sluice.settings.SecuritySettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How the ports of a node are protected. It is created before any port is bound, so a bad certificate or a dangerous combination stops the start early. */
public final class NodePorts {
    public static final Duration REMINDER_INTERVAL = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(NodePorts.class);

    private final SecuritySettings settings;
    private final Map<String, TlsSource> sources = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Exposure exposure;

    public NodePorts(NodeOptions options) {
        settings = options.settings().security();
        exposure =
                OpenPorts.check(options.settings(), options.settings().cluster().listen(), OpenPorts::ofThisMachine);
        for (ListenerSettings listener : withTls(settings)) {
            sources.put(listener.name(), new TlsSource(listener, options.metrics(), options.clock()));
        }
        Gauge.builder("sluice.security.open", () -> exposure.level() == Exposure.Level.NONE ? 0 : 1)
                .description("1 if a port is open to other machines without authentication")
                .register(options.metrics());
        report();
    }

    /** Reports everything that the constructor would refuse. It reads the certificates. */
    public static void check(BrokerSettings settings, InstantSource clock, Findings findings) {
        // After a refusal, what is open may only follow from the settings that were left out.
        if (findings.refusals().isEmpty()) {
            try {
                OpenPorts.check(settings, settings.cluster().listen(), OpenPorts::ofThisMachine);
            } catch (StartupException open) {
                open.getMessage().lines().forEach(findings::refuse);
            }
        }
        for (ListenerSettings listener : withTls(settings.security())) {
            findings.check(() -> {
                var unused = new TlsSource(listener, new SimpleMeterRegistry(), clock);
            });
        }
    }

    private static List<ListenerSettings> withTls(SecuritySettings settings) {
        List<ListenerSettings> listeners = new ArrayList<>(settings.kafkaListeners());
        listeners.add(settings.listener(SecuritySettings.HTTP));
        listeners.add(settings.listener(SecuritySettings.CLUSTER));
        listeners.addAll(settings.mqttListeners());
        listeners.removeIf(listener -> !listener.protocol().isTls());
        return listeners;
    }

    public Exposure exposure() {
        return exposure;
    }

    /** Logs what is open. */
    public void report() {
        if (exposure.level() == Exposure.Level.PUBLIC) {
            LOG.error("{}", exposure.message());
        } else if (exposure.level() == Exposure.Level.NETWORK) {
            LOG.warn("{}", exposure.message());
        }
    }

    public TlsSource tls(String listener) {
        TlsSource source = sources.get(listener);
        if (source == null) {
            throw new IllegalArgumentException("this node has no TLS listener " + listener);
        }
        return source;
    }

    public Collection<TlsSource> allTls() {
        return sources.values();
    }

    public SecurityProfile profile() {
        String links = settings.interBrokerListener();
        return new SecurityProfile(sources.containsKey(links) ? links : "", settings.https(), settings.authorizes());
    }

    /** Akka's setup: its configuration, its place behind the cluster port, and the certificates of that port. */
    public ActorSystemSetup akkaSetup(Config config, ClusterPort port) {
        ActorSystemSetup setup = ActorSystemSetup.create(
                BootstrapSetup.create(ClusterPort.akkaConfig().withFallback(config)));
        return settings.clusterTls()
                ? setup.withSetup(SSLEngineProviderSetup.create(system ->
                        new ClusterEngines(tls(SecuritySettings.CLUSTER), port::engineCreated, port::verified)))
                : setup;
    }
}
