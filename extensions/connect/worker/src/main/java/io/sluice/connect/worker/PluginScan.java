/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import io.sluice.connect.worker.converter.NodeRegistry;
import io.sluice.connect.worker.converter.TypeHeaders;
import io.sluice.connect.worker.mirror.CheckpointConnector;
import io.sluice.connect.worker.mirror.CheckpointConnector.CheckpointTask;
import io.sluice.connect.worker.mirror.MirrorTask;
import io.sluice.connect.worker.plugin.ClassAliases;
import io.sluice.connect.worker.plugin.MissingClass;
import io.sluice.connect.worker.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.zip.ZipFile;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.mirror.MirrorCheckpointConnector;
import org.apache.kafka.connect.mirror.MirrorCheckpointTask;
import org.apache.kafka.connect.mirror.MirrorSourceTask;
import org.apache.kafka.connect.runtime.isolation.PluginDiscoveryMode;
import org.apache.kafka.connect.runtime.isolation.PluginScanResult;
import org.apache.kafka.connect.runtime.isolation.PluginSource;
import org.apache.kafka.connect.runtime.isolation.PluginType;
import org.apache.kafka.connect.runtime.isolation.PluginUtils;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.storage.Converter;
import org.apache.maven.artifact.versioning.VersionRange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the plugins that the node has named, and leaves out damaged ones with one line each. Connect alone would skip a
 * broken jar without a word, and would print a stack trace for each class that is missing.
 */
final class PluginScan {
    private static final Logger LOG = LoggerFactory.getLogger(PluginScan.class);
    private static final Map<Class<?>, Class<? extends Task>> OWN_TASKS =
            Map.of(MirrorSourceTask.class, MirrorTask.class, MirrorCheckpointTask.class, CheckpointTask.class);

    private PluginScan() {}

    /** The plugins of a worker, which know those that were left out. */
    abstract static class Scanned extends Plugins {
        /** Makes a task from its class and the plugin's own tasks. It needs the herder, which is created later. */
        volatile BiFunction<Class<?>, Supplier<Task>, Task> taskFactory = (type, tasks) -> tasks.get();

        Scanned(Map<String, String> settings) {
            super(settings);
        }

        abstract List<String> damaged();

        @Override
        public Task newTask(Class<? extends Task> type) {
            return taskFactory.apply(type, () -> super.newTask(OWN_TASKS.getOrDefault(type, type)));
        }

        @Override
        public Connector newConnector(String name, VersionRange range) {
            Connector connector = super.newConnector(name, range);
            return connector.getClass() == MirrorCheckpointConnector.class ? new CheckpointConnector() : connector;
        }

        /** Connect's own message lists every connector with its class loader, and names no remedy. */
        @Override
        public Class<? extends Connector> connectorClass(String name, VersionRange range) {
            try {
                return super.connectorClass(name, range);
            } catch (ConnectException e) {
                if (!String.valueOf(e.getMessage()).startsWith("Failed to find any class")) {
                    throw e;
                }
                throw new ConnectException("No plugin of this node has the connector " + name + ". "
                        + (damaged().isEmpty()
                                ? MissingClass.remedy(name)
                                : "These plugins are damaged: " + String.join(", ", damaged())
                                        + ". Repair them with 'sluice connect install'."));
            }
        }
    }

    static Plugins load(List<Path> installed, Map<String, String> settings) {
        NodeRegistry registry = new NodeRegistry(settings);
        List<String> damaged = new ArrayList<>();
        return new Scanned(settings) {
            @Override
            List<String> damaged() {
                return damaged;
            }

            @Override
            public Converter newConverter(AbstractConfig config, String setting, String versionSetting) {
                Converter converter = super.newConverter(config, setting, versionSetting);
                if (converter == null) {
                    converter = registry.defaultConverter(setting, delegatingLoader());
                }
                Map<String, Object> given = config.originals();
                return TypeHeaders.around(registry.logIn(converter, given), setting, given);
            }

            /** The constructor calls this, with only the class path. */
            @Override
            public PluginScanResult initLoaders(Set<PluginSource> classPath, PluginDiscoveryMode mode) {
                Set<PluginSource> sources = open(installed, delegatingLoader(), damaged);
                sources.addAll(classPath);
                PluginScanResult found = super.initLoaders(sources, mode);
                ClassAliases.install(delegatingLoader(), found);
                warnOfEmpty(sources, found);
                return found;
            }
        };
    }

    private static Set<PluginSource> open(List<Path> installed, ClassLoader parent, List<String> damaged) {
        Set<PluginSource> sources = new LinkedHashSet<>();
        for (Path plugin : installed) {
            try {
                for (Path file : PluginUtils.pluginUrls(plugin)) {
                    checkArchive(file);
                }
                PluginSource source = PluginUtils.isolatedPluginSource(plugin, parent, PluginLoader::new);
                checkClasses(source.loader());
                sources.add(source);
            } catch (IOException e) {
                damaged.add(plugin.getFileName().toString());
                LOG.warn("The plugin {} is damaged and was left out: {}. Install it again.", plugin, e.getMessage());
            }
        }
        return sources;
    }

    private static void checkArchive(Path file) throws IOException {
        try {
            if (PluginUtils.isArchive(file)) {
                new ZipFile(file.toFile()).close();
            }
        } catch (IOException e) {
            throw new IOException(file.getFileName() + " can't be read (" + e.getMessage() + ")", e);
        }
    }

    /** Some classes may need optional libraries, so a plugin is damaged only if none of them can be loaded. */
    private static void checkClasses(ClassLoader loader) throws IOException {
        Throwable first = null;
        for (PluginType type : PluginType.values()) {
            var providers =
                    ServiceLoader.load(type.superClass(), loader).stream().iterator();
            for (boolean more = true; more; ) {
                try {
                    more = providers.hasNext();
                    if (more && loader.equals(providers.next().type().getClassLoader())) {
                        return;
                    }
                } catch (ServiceConfigurationError | LinkageError e) {
                    first = first == null ? e : first;
                }
            }
        }
        if (first != null) {
            throw new IOException(WorkerMain.rootCause(first), first);
        }
    }

    private static void warnOfEmpty(Set<PluginSource> sources, PluginScanResult found) {
        Set<ClassLoader> used = new HashSet<>();
        found.forEach(plugin -> used.add(plugin.loader()));
        for (PluginSource source : sources) {
            if (source.isolated() && !used.contains(source.loader())) {
                LOG.warn(
                        "The plugin {} offers no connector, converter or transformation. If it was copied there,"
                                + " move it elsewhere and add it with 'sluice connect install'.",
                        source.location());
            }
        }
    }
}
