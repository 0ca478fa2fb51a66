/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import io.sluice.engine.node.EngineSetup;
import io.sluice.engine.supervisor.EngineProgram;
import io.sluice.node.Node;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.security.engine.EngineResources;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The SQL process as the supervisor sees it. */
public final class SqlProgram implements EngineProgram {
    private static final String JAR = "lib/sql/sluice-sql.jar";

    /** The heap grows with what is alive. The JVM's own start, a 64th of the machine's memory, would fill with garbage. */
    private static final String HEAP = "-Xms128m -Xmn64m";

    private final Node node;
    private final Path data;
    private final EngineSetup setup;
    private List<Object> startedTrust = List.of();

    public SqlProgram(Node node, Path data) {
        this.node = node;
        this.data = data;
        this.setup = new EngineSetup(node, EngineResources.SQL, JAR);
    }

    @Override
    public String name() {
        return EngineResources.SQL.engine();
    }

    @Override
    public String title() {
        return "SQL process";
    }

    @Override
    public Optional<String> obstacle() {
        if (!node.settings().booleanValue("sluice.sql.enable")) {
            return Optional.of("SQL is turned off on node " + node.id()
                    + " (sluice.sql.enable=false): use another node, or change the setting.");
        } else if (!setup.hasJar()) {
            return Optional.of("This broker can't run SQL, because it has no " + JAR
                    + ": start a node from Sluice's archive, package or image.");
        }
        return Optional.empty();
    }

    @Override
    public CompletionStage<Launch> prepare() {
        DerivedLogins logins = setup.logins();
        startedTrust = setup.trust();
        Map<String, String> all = new HashMap<>();
        settingNames().forEach(name -> all.put(name, node.settings().string(name)));
        logins.clientProperties(logins.ofEngine(EngineResources.SQL))
                .forEach((key, value) -> all.put("kafka." + key, value));
        all.put("sluice.node.id", Integer.toString(node.id()));
        all.put("sluice.node.url", setup.nodeUrl());
        logins.httpsTrust().ifPresent(pem -> all.put("sluice.node.trust", pem));
        all.put(
                "sluice.login.key",
                Base64.getEncoder().encodeToString(logins.queryKey().bytes()));
        all.put("sluice.state.folder", data.resolve("sql").toAbsolutePath().toString());
        return setup.launch(HEAP, all);
    }

    static Stream<String> settingNames() {
        return ConfigCatalog.BROKER.all().stream().map(ConfigKey::name).filter(name -> name.startsWith("sluice.sql."));
    }

    @Override
    public Optional<String> outdated() {
        try {
            return setup.trust().equals(startedTrust) ? Optional.empty() : Optional.of("its certificates have changed");
        } catch (RuntimeException unreadable) {
            // A new process could not start either.
            return Optional.empty();
        }
    }
}
