/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.node;

import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.engine.supervisor.EngineProgram.Launch;
import io.sluice.node.Node;
import io.sluice.node.security.EngineClaim;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.security.engine.EngineResources;
import io.sluice.settings.ClusterSettings;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The part of a start that is the same for all engines. */
public final class EngineSetup {
    private static final int CREATE_TIMEOUT_MS = 30_000;

    private final Node node;
    private final EngineResources resources;
    private final Optional<Path> jar;

    /** @param jar relative to the distribution */
    public EngineSetup(Node node, EngineResources resources, String jar) {
        this.node = node;
        this.resources = resources;
        this.jar = Optional.ofNullable(System.getProperty("sluice.home"))
                .map(home -> Path.of(home, jar))
                .filter(Files::isRegularFile);
    }

    public boolean hasJar() {
        return jar.isPresent();
    }

    /** Claims the engine's resources, and adds its jar and {@code sluice.ENGINE.java.options}, which win over its own. */
    public CompletionStage<Launch> launch(String ownOptions, Map<String, String> settings) {
        List<String> options = Pattern.compile("\\s+")
                .splitAsStream(
                        ownOptions + " " + node.settings().string("sluice." + resources.engine() + ".java.options"))
                .filter(option -> !option.isEmpty())
                .toList();
        Launch launch = new Launch(jar.orElseThrow(), options, settings, variablesWithBackupKey());
        return new EngineClaim(node, resources)
                .claim()
                .thenRun(this::createCoordinators)
                .thenApply(claimed -> launch);
    }

    /** An engine has no use for the key, and a plug-in may print its environment. */
    private Set<String> variablesWithBackupKey() {
        Optional<String> key = node.settings().backupKey();
        return System.getenv().entrySet().stream()
                .filter(variable -> key.filter(variable.getValue()::contains).isPresent())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The engine's first requests would create these. Now they load while its JVM starts. */
    private void createCoordinators() {
        for (InternalTopic topic : List.of(InternalTopic.CONSUMER_OFFSETS, InternalTopic.TRANSACTION_STATE)) {
            if (node.metadata().topic(topic.topic()).isEmpty()) {
                CompletionStage<?> unused = node.controller().internalTopic(topic, CREATE_TIMEOUT_MS);
            }
        }
    }

    /** Where other nodes reach this one over HTTP. */
    public InetSocketAddress httpAddress() {
        return node.httpAddress().orElseThrow(() -> new IllegalStateException("HTTP is not ready"));
    }

    /** Not the advertised address, which may be a proxy, or a mapped port that a container can't reach. */
    public String nodeUrl() {
        ClusterSettings.HostPort listen = node.settings().http().orElseThrow();
        return (logins().httpsTrust().isPresent() ? "https://" : "http://")
                + urlHost(ClusterSettings.isWildcard(listen.host()) ? "127.0.0.1" : listen.host())
                + ":" + (listen.port() == 0 ? httpAddress().getPort() : listen.port());
    }

    /** A host as it is written in a URL. */
    public static String urlHost(String host) {
        return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    /** Changes with the certificates. A node reloads them, but an engine gets them only at its start. */
    public List<Object> trust() {
        return List.of(logins().connection(resources), logins().httpsTrust());
    }

    public DerivedLogins logins() {
        return node.security().derivedLogins();
    }
}
