/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import io.sluice.connect.secret.CipherKey;
import io.sluice.engine.node.EngineSetup;
import io.sluice.engine.supervisor.EngineProgram;
import io.sluice.node.Node;
import io.sluice.security.engine.DerivedLogin;
import io.sluice.security.engine.EngineResources;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.SecuritySettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** The Connect worker as the supervisor sees it. */
public final class WorkerProgram implements EngineProgram {
    private static final String JAR = "lib/connect/sluice-connect-worker.jar";

    private final Node node;
    private final Path data;
    private final PluginFolder plugins;
    private final BooleanSupplier isRestored;
    private final WorkerSettings settings;
    private final EngineSetup setup;
    private Set<String> startedPlugins = Set.of();
    private List<Object> startedTrust = List.of();

    public WorkerProgram(Node node, Path data, PluginFolder plugins, BooleanSupplier isRestored) {
        this.node = node;
        this.data = data;
        this.plugins = plugins;
        this.isRestored = isRestored;
        this.settings = new WorkerSettings(node.settings());
        this.setup = new EngineSetup(node, EngineResources.CONNECT, JAR);
    }

    /** Refuses the settings that the constructor would refuse. */
    public static void check(BrokerSettings settings) {
        var unused = new WorkerSettings(settings);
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

        if (!node.settings().booleanValue("sluice.connect.enable")) {
            return Optional.of("Connect is turned off on node " + node.id()
                    + " (sluice.connect.enable=false): use another node, or change the setting.");
        } else if (!setup.hasJar()) {
            return Optional.of("This broker can't run connectors, because it has no " + JAR
                    + ": start a node from Sluice's archive, package or image.");
        }
        return Optional.empty();
    }

    @Override
    public CompletionStage<Launch> prepare() {
        return setup.launch("", workerSettings());
    }

    @Override
    public Optional<String> outdated() {
        try {
            if (!plugins.fingerprint().equals(startedPlugins)) {
                return Optional.of("its plugins have changed");
            }
            return setup.trust().equals(startedTrust) ? Optional.empty() : Optional.of("its certificates have changed");
        } catch (IOException | RuntimeException unreadable) {
            // A new worker could not start either.
            return Optional.empty();
        }
    }

    private Map<String, String> workerSettings() {
        InetSocketAddress http = setup.httpAddress();
        DerivedLogin login = setup.logins().ofEngine(EngineResources.CONNECT);
        startedTrust = setup.trust();
        Map<String, String> client = setup.logins().clientProperties(login);
        Optional<String> httpsTrust = setup.logins().httpsTrust();
        Map<String, String> all = settings.with(client, http, httpsTrust.isPresent());
        all.put("sluice.node.authorization", setup.logins().authorization(login));
        all.put("sluice.node.url", setup.nodeUrl());
        all.put("sluice.cluster.id", node.metadata().clusterId());
        all.put("sluice.cluster.restored", Boolean.toString(isRestored.getAsBoolean()));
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

    private Map<String, String> https(String trustedPem, Map<String, String> client) {
        Path file = data.resolve("connect/https-truststore.jks");
        try {
            return HttpsSettings.of(
                    trustedPem, file, client, node.tls(SecuritySettings.HTTP).endpointIdentification());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(file + " can't be written: " + e, e);
        }
    }
}
