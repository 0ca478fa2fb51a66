/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.connect.service.PluginFolder;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Findings;
import io.sluice.settings.SettingsSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/**
 * Finds the folders of a node on this machine, whether it runs or not. The options are those of {@code sluice start}.
 * Without them, it is the node that the image or the Debian package runs, or else the one of a plain {@code sluice start}.
 */
public final class LocalNode {
    private static final String PLUGIN_PATH = "sluice.connect.plugin.path";

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The node's data folder (default: ./data, or that of the Debian service or the container).")
    private Path data;

    @Option(names = "--config", paramLabel = "FILE", description = "The node's settings, as for sluice start.")
    private Path config;

    @Option(names = "-D", paramLabel = "KEY=VALUE", description = "A setting of the node, as for sluice start.")
    private Map<String, String> properties = Map.of();

    /** Both are absolute. */
    public record Folders(Path data, Path plugins) {
        /** Whether the plugins are in a data folder that no node has used, which may be the wrong one. */
        public boolean isUnused() {
            return plugins.startsWith(data) && !hasRun(data);
        }
    }

    public Folders folders() {
        Path home = Path.of(System.getProperty("sluice.home", ""));
        return folders(Path.of("/"), Path.of("").toAbsolutePath(), home, System.getenv());
    }

    /**
     * @param root of the file system
     * @param here the current folder
     * @param home of the distribution
     */
    Folders folders(Path root, Path here, Path home, Map<String, String> environment) {
        boolean named = data != null || config != null;
        Path serviceConfig = root.resolve("etc/sluice/sluice.properties");
        boolean service = !named
                && !hasRun(here.resolve("data"))
                && home.equals(root.resolve("usr/share/sluice"))
                && Files.exists(serviceConfig);
        Findings findings = new Findings();
        Configuration configuration = Configuration.read(
                service ? serviceConfig : config,
                Boolean.parseBoolean(environment.get("SLUICE_KAFKA_VARIABLES")),
                findings);
        List<SettingsSource> sources = new ArrayList<>(configuration.sources());
        // A running container knows best, because its command line may have moved the data.
        sources.addAll(new StartOptions(sources)
                .set("--data", "log.dirs", named ? null : target(environment.get(StartCommand.DATA_LINK)))
                .sources());
        sources.add(new SettingsSource("-D", properties));
        sources.addAll(new StartOptions(sources).set("--data", "log.dirs", data).sources());
        BrokerSettings settings = BrokerSettings.read(configuration.defaults(), sources, findings);
        // Other settings may be wrong only because the rest of the node's command line is missing.
        for (String refusal : findings.refusals()) {
            if (refusal.contains("log.dir") || refusal.contains(PLUGIN_PATH)) {
                throw CommandFailure.usage(StartOptions.inWords(refusal));
            }
        }
        Path workingFolder = service ? root.resolve("var/lib/sluice") : here;
        return new Folders(
                workingFolder.resolve(settings.dataDirectory()).normalize(),
                workingFolder
                        .resolve(PluginFolder.configured(settings, settings.dataDirectory()))
                        .normalize());
    }

    private static boolean hasRun(Path data) {
        return Files.exists(data.resolve("node.properties"));
    }

    /** Null if there is no such link. */
    private static Path target(String link) {
        try {
            return link == null ? null : Files.readSymbolicLink(Path.of(link));
        } catch (IOException notStarted) {
            return null;
        }
    }
}
