/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Installs and removes the plugins of one node. Whatever fails, the plugins stay as they were.
 *
 * @param plugins the node's folder for them
 * @param libraries {@code lib/connect} of the distribution
 */
record Installer(Path plugins, Path libraries, Checksums checksums, PrintWriter out, PrintWriter err) {
    private static final long MEGABYTE = 1_000_000;

    void install(Recipe recipe, Optional<Path> mavenSettings, long maxBytes) throws IOException {
        try (PluginFolder folder = PluginFolder.open(plugins)) {
            Draft draft = new Draft(folder.temporary("new"), maxBytes);
            for (Path file : recipe.files()) {
                LocalFiles.add(file, draft);
            }
            if (!recipe.artifacts().isEmpty()) {
                MavenSettings settings = new MavenSettings(mavenSettings);
                Path repository = settings.localRepository().orElse(folder.temporary("repository"));
                new MavenDownload(settings, repository, notice -> err.println("sluice: " + notice))
                        .add(recipe, checksums, folder.temporary("comparison"), draft);
            }
            SortedSet<Provider> providers = declare(recipe, draft);
            Path plugin = folder.plugin(recipe.name());
            if (folder.has(recipe.name(), draft)) {
                // Any change would restart the worker, and with it all connectors.
                out.println(recipe.name() + " is already installed in " + plugin);
                return;
            }
            boolean replaces = Files.exists(plugin);
            if (replaces) {
                requireRelated(plugin, providers);
            }
            folder.put(recipe.name(), draft);
            out.println((replaces ? "replaced " : "installed ") + recipe.name() + " in " + plugin + " (" + size(plugin)
                    + "): " + summary(providers));
        }
    }

    void uninstall(String name) throws IOException {
        List<String> installed = PluginFolder.names(plugins);
        if (!installed.contains(name)) {
            throw InstallFailure.failed("there is no plugin " + name + " in " + plugins
                    + (installed.isEmpty() ? "" : "; it has " + String.join(", ", installed)));
        }
        try (PluginFolder folder = PluginFolder.open(plugins)) {
            folder.remove(name);
        }
        out.println("removed " + name + " from " + plugins);
    }

    /** Adds the service manifests that the draft lacks, and returns all that it then offers. */
    private SortedSet<Provider> declare(Recipe recipe, Draft draft) throws IOException {
        List<Path> jars = ServiceManifests.jars(draft.folder());
        if (jars.isEmpty()) {
            throw InstallFailure.failed(
                    recipe.name() + " contains no jar of its own; install a built plugin, not its source code");
        }
        SortedSet<Provider> providers = ServiceManifests.read(jars);
        // A plugin that was installed on another machine already says what it may offer.
        if (jars.stream().noneMatch(jar -> jar.endsWith(ServiceManifests.JAR))) {
            SortedSet<Provider> missing = recipe.connectors().isEmpty()
                    ? ProviderScan.of(jars, libraries)
                    : new TreeSet<>(recipe.connectors());
            missing.removeAll(providers);
            if (!missing.isEmpty()) {
                ServiceManifests.write(missing, draft);
            }
            providers.addAll(missing);
        }
        if (providers.isEmpty()) {
            throw InstallFailure.failed(recipe.name() + " contains no connector, converter or transformation;"
                    + " to add a driver or library to a plugin, install that plugin and name this with --with");
        }
        return providers;
    }

    /** Two plugins may get the same name from their files, such as {@code lib} or {@code plugin}. */
    private static void requireRelated(Path plugin, SortedSet<Provider> providers) throws IOException {
        SortedSet<Provider> before;
        try {
            before = ServiceManifests.read(ServiceManifests.jars(plugin));
        } catch (InstallFailure damaged) {
            return; // installing it again is the repair
        }
        if (!before.isEmpty() && Collections.disjoint(before, providers)) {
            throw InstallFailure.failed(plugin + " is another plugin, with " + summary(before)
                    + "; choose another name with --name, or uninstall it first");
        }
    }

    private static String size(Path plugin) throws IOException {
        List<Path> jars = ServiceManifests.jars(plugin);
        long bytes = 0;
        for (Path jar : jars) {
            bytes += Files.size(jar);
        }
        return jars.size() + (jars.size() == 1 ? " jar, " : " jars, ") + (bytes + MEGABYTE - 1) / MEGABYTE + " MB";
    }

    /** The connectors; of a plugin without any, what else it has. */
    private static String summary(SortedSet<Provider> providers) {
        boolean connectors = providers.stream().anyMatch(Provider::isConnector);
        return InstallFailure.printable(String.join(
                ", ",
                providers.stream()
                        .filter(provider -> provider.isConnector() || !connectors)
                        .map(Provider::className)
                        .distinct()
                        .toList()));
    }
}
