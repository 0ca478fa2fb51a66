/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import io.sluice.cluster.Node;
import io.sluice.cluster.config.ClusterSettings;
import io.sluice.cluster.config.SecuritySettings;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.security.DerivedLogin;
import io.sluice.cluster.security.DerivedLogins;
import io.sluice.cluster.security.EngineClaim;
import io.sluice.cluster.security.EngineResources;
import io.sluice.connect.secret.CipherKey;
import io.sluice.engine.supervisor.EngineProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** The Connect worker as the supervisor sees it. */
public final class WorkerProgram implements EngineProgram {
    private static final String JAR = "lib/connect/sluice-connect-worker.jar";
    private static final int CREATE_TIMEOUT_MS = 30_000;

    private final Node node;
    private final Path data;
    private final PluginFolder plugins;
    private final WorkerSettings settings;
    private final Optional<Path> jar;
    private final Optional<String> fixedObstacle;
    private Set<String> startedPlugins = Set.of();
    private List<Object> startedTrust = List.of();

    public WorkerProgram(Node node, Path data, PluginFolder plugins) {
        this.node = node;
        this.data = data;
        this.plugins = plugins;
        this.settings = new WorkerSettings(node.settings());
        this.jar = Optional.ofNullable(System.getProperty("sluice.home"))
                .map(home -> Path.of(home, JAR))
                .filter(Files::isRegularFile);
        this.fixedObstacle = fixedObstacle();
    }

    @Override
    public String name() {
        return EngineResources.CONNECT.engine();
    }

    @Override
    public String title() {
        return "Connect worker";
    }

    @Override
    public Optional<String> obstacle() {
        return fixedObstacle.isPresent() || logins().isAvailable()
                ? fixedObstacle
                : Optional.of(MetadataLevels.required("Connectors", MetadataLevels.ENGINES));
    }

    private Optional<String> fixedObstacle() {
        if (!node.settings().booleanValue("sluice.connect.enable")) {
            return Optional.of("Connect is turned off on node " + node.id()
                    + " (sluice.connect.enable=false): use another node, or change the setting.");
        } else if (jar.isEmpty()) {
            return Optional.of("This broker can't run connectors, because it has no " + JAR
                    + ": start a node from Sluice's archive, package or image.");
        }
        return Optional.empty();
    }

    @Override
    public CompletionStage<Launch> prepare() {
        Launch launch = new Launch(jar.orElseThrow(), javaOptions(), workerSettings());
        return new EngineClaim(node, EngineResources.CONNECT)
                .claim()
                .thenRun(this::createCoordinators)
                .thenApply(claimed -> launch);
    }

    /** The worker's first requests would create these. Now they load while its JVM starts. */
    private void createCoordinators() {
        for (InternalTopic topic : List.of(InternalTopic.CONSUMER_OFFSETS, InternalTopic.TRANSACTION_STATE)) {
            if (node.metadata().topic(topic.topic()).isEmpty()) {
                CompletionStage<?> unused = node.controller().internalTopic(topic, CREATE_TIMEOUT_MS);
            }
        }
    }

    @Override
    public Optional<String> outdated() {
        try {
            if (!plugins.fingerprint().equals(startedPlugins)) {
                return Optional.of("its plugins have changed");
            }
            return trust().equals(startedTrust) ? Optional.empty() : Optional.of("its certificates have changed");
        } catch (IOException | RuntimeException unreadable) {
            // A new worker could not start either.
            return Optional.empty();
        }
    }

    private List<String> javaOptions() {
        return Pattern.compile("\\s+")
                .splitAsStream(node.settings().string("sluice.connect.java.options"))
                .filter(option -> !option.isEmpty())
                .toList();
    }

    private Map<String, String> workerSettings() {
        InetSocketAddress http = node.httpAddress().orElseThrow(() -> new IllegalStateException("HTTP is not ready"));
        DerivedLogin login = logins().ofEngine(EngineResources.CONNECT);
        startedTrust = trust();
        Map<String, String> client = logins().clientProperties(login);
        Optional<String> httpsTrust = logins().httpsTrust();
        Map<String, String> all = settings.with(client, http, httpsTrust.isPresent());
        all.put("sluice.node.authorization", logins().authorization(login));
        all.put("sluice.node.url", (httpsTrust.isPresent() ? "https://" : "http://") + listener(http.getPort()));
        all.put("sluice.cluster.id", node.metadata().clusterId());
        all.put("sluice.secret.key", Base64.getEncoder().encodeToString(CipherKey.of(node.security())));
        all.put("sluice.secret.folders", node.settings().string("sluice.connect.secret.folders"));
        all.put("sluice.secret.variables", node.settings().string("sluice.connect.secret.variables"));
        all.put("sluice.log.level", node.settings().string("sluice.connect.log.level"));
        try {
            startedPlugins = plugins.fingerprint();
            all.put("sluice.plugin.folder", plugins.path().toString());
            all.put("sluice.plugin.names", String.join("/", plugins.names()));
        } catch (IOException e) {
            throw new IllegalStateException("the plugin folder " + plugins.path() + " can't be read: " + e, e);
        }
        httpsTrust.ifPresent(pem -> all.putAll(https(pem, client)));
        return all;
    }

    /** Not the advertised address, which may be a proxy, or a mapped port that a container can't reach. */
    private String listener(int chosenPort) {
        ClusterSettings.HostPort listen = node.settings().http().orElseThrow();
        return WorkerId.of(InetSocketAddress.createUnresolved(
                ClusterSettings.isWildcard(listen.host()) ? "127.0.0.1" : listen.host(),
                listen.port() == 0 ? chosenPort : listen.port()));
    }

    private Map<String, String> https(String trustedPem, Map<String, String> client) {
        Path file = data.resolve("connect/https-truststore.jks");
        try {
            return HttpsSettings.of(
                    trustedPem, file, client, node.tls(SecuritySettings.HTTP).endpointIdentification());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(file + " can't be written: " + e, e);
        }
    }

    /** A node reloads its certificates, but a worker gets them only at its start. */
    private List<Object> trust() {
        return List.of(logins().connection(EngineResources.CONNECT), logins().httpsTrust());
    }

    private DerivedLogins logins() {
        return node.security().derivedLogins();
    }
}
