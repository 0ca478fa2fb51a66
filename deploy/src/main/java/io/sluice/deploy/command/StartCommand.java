/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import io.sluice.cluster.StartupException;
import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.config.InvalidConfigException;
import io.sluice.cluster.config.SettingsSource;
import io.sluice.deploy.broker.Broker;
import io.sluice.deploy.logging.Logging;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code sluice start}: a broker in the foreground. When it is ready it prints one line on stdout, which scripts wait for:
 *
 * <pre>
 *   Sluice 0.1.0 ready: kafka=127.0.0.1:9092 http=127.0.0.1:8080
 * </pre>
 *
 * SIGTERM and SIGINT stop it cleanly with exit code 0. What keeps it from starting is one line on stderr and exit code 2.
 */
@Command(
        name = "start",
        description = "Start a broker.",
        footer = {
            "",
            "--config and -D take Kafka's settings (num.partitions, log.retention.ms, ...) and Sluice's own (sluice.*). -D overrides the file, the other options override both.",
            "To start a cluster, give every node the same --seeds and --voters, and its own --node, --akka, --kafka, --http and --data."
        })
final class StartCommand implements Callable<Integer> {
    @Option(names = "--data", paramLabel = "DIR", description = "Data folder (default: ./data).")
    private Path data;

    @Option(
            names = "--kafka",
            paramLabel = "[HOST:]PORT",
            description =
                    "Address for Kafka clients (default: 127.0.0.1:9092). Port 0 picks a free port; host 0.0.0.0 listens on every interface.")
    private String kafka;

    @Option(
            names = "--http",
            paramLabel = "[HOST:]PORT",
            description =
                    "Address for HTTP: console, REST, WebSocket, health, metrics (default: 127.0.0.1:8080). Port 0 picks a free port; 'none' turns HTTP off.")
    private String http;

    @Option(names = "--node", paramLabel = "N", description = "Number of this node in the cluster (default: 1).")
    private Integer node;

    @Option(
            names = "--akka",
            paramLabel = "[HOST:]PORT",
            description = "Address for the other nodes of the cluster (default: 127.0.0.1 and a free port).")
    private String akka;

    @Option(
            names = "--seeds",
            paramLabel = "HOST:PORT,...",
            description =
                    "Addresses (--akka) of the cluster's nodes; give every node the same list (default: none, a cluster of one node).")
    private String seeds;

    @Option(
            names = "--voters",
            paramLabel = "N,...",
            description =
                    "Numbers of the 1, 3 or 5 nodes that vote on the cluster's metadata; give every node the same list. Required with --seeds.")
    private String voters;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A .properties file with settings (default: config/sluice.properties beside bin/sluice).")
    private Path config;

    @Option(names = "-D", paramLabel = "KEY=VALUE", description = "A setting; can be repeated.")
    private Map<String, String> properties = Map.of();

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            defaultValue = "warn",
            description = "error, warn (default), info, debug or trace. The log goes to stderr.")
    private String logLevel;

    @Option(
            names = "--log-file",
            paramLabel = "FILE",
            description =
                    "Also write the log to this file, with stack traces. At 50 MB a new file is started; the last four are kept as FILE.1 to FILE.4.")
    private Path logFile;

    @Spec
    private CommandSpec command;

    /** Keys that were set and do nothing here. */
    private final Set<String> unused = new TreeSet<>();

    /** Somebody wants the process to end, so that the node stopping is no surprise. */
    private volatile boolean asked;

    @Override
    public Integer call() throws Exception {
        BrokerSettings settings = settings();
        if (!List.of("error", "warn", "info", "debug", "trace").contains(logLevel.toLowerCase(Locale.ROOT))) {
            throw CommandFailure.usage("--log-level: \"" + logLevel + "\" is not error, warn, info, debug or trace");
        }
        Logging.broker(
                logLevel,
                logFile,
                settings.security().kafkaAuthenticates() || settings.security().authorizes());
        Logger log = LoggerFactory.getLogger(StartCommand.class);
        log.info(
                "Sluice {} starts as node {}: data={} listeners={} http={} config={}",
                SluiceCommand.Version.text(),
                settings.nodeId(),
                folder(settings),
                settings.listeners(),
                settings.http().map(Object::toString).orElse("none"),
                config == null ? "none" : config);
        new SettingsSource("-D", properties)
                .secretKeys()
                .forEach(key -> log.warn(
                        "-D {}: other users of this machine can see the value in the process list; move it to the file of --config",
                        key));
        rememberNamesBriefly();
        Broker broker = start(settings);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(broker, stopped), "stop"));
        unused.addAll(settings.withoutEffect());
        if (!unused.isEmpty()) {
            log.warn("Kafka settings without effect in Sluice: {}", String.join(", ", unused));
        }
        command.commandLine().getOut().println(readyLine(broker, settings));
        broker.whenStopped().thenRun(stopped::countDown);
        stopped.await();
        if (!asked) {
            throw CommandFailure.failed("the node stopped by itself; see the log for the reason");
        }
        return 0;
    }

    /**
     * Scripts compare the whole line, so it stays as it is for them. Somebody at a terminal is also told where the data is, which depends on the folder that
     * the broker was started in.
     */
    private static String readyLine(Broker broker, BrokerSettings settings) {
        return "Sluice " + SluiceCommand.Version.text() + " ready: kafka=" + broker.bootstrap()
                + broker.http().map(address -> " http=" + address).orElse("")
                + (ProgressLine.isTerminal("out") ? " data=" + folder(settings) : "");
    }

    private static Path folder(BrokerSettings settings) {
        return settings.dataDirectory().toAbsolutePath().normalize();
    }

    /** A node that has moved is found again within seconds; in Kubernetes each restart of a pod is a move. */
    private static void rememberNamesBriefly() {
        Security.setProperty("networkaddress.cache.ttl", "5");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }

    private static Broker start(BrokerSettings settings) {
        try {
            return Broker.start(settings);
        } catch (StartupException e) {
            throw CommandFailure.usage(e.getMessage());
        }
    }

    /** In the shutdown hook: the JVM waits for it, and then ends with the code of the signal; a clean stop that was asked for is 0. */
    private void stop(Broker broker, CountDownLatch stopped) {
        boolean byItself = stopped.getCount() == 0;
        asked = !byItself;
        int exitCode = byItself ? CommandFailure.FAILED : 0;
        try {
            broker.close();
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(StartCommand.class).error("did not stop cleanly", e);
            exitCode = CommandFailure.FAILED;
        }
        stopped.countDown();
        Runtime.getRuntime().halt(exitCode);
    }

    /** The settings of the file, of {@code -D} and of the options: later ones win, and each is checked. */
    private BrokerSettings settings() {
        List<SettingsSource> sources = new ArrayList<>();
        if (config == null) {
            config = shippedConfig();
        }
        if (config != null) {
            sources.add(fileSettings());
        }
        sources.add(new SettingsSource("-D", properties));
        sources.addAll(new StartOptions(sources)
                .set("--data", "log.dirs", data)
                .setListener("--kafka", "listeners", kafka)
                .set("--node", "node.id", node)
                .setAddress("--http", "sluice.http.listen", http)
                .setAddress("--akka", "sluice.cluster.listen", akka)
                .set("--seeds", "sluice.cluster.seeds", seeds)
                .set("--voters", "sluice.cluster.voters", voters)
                .sources());
        try {
            return BrokerSettings.parse(
                    sources.stream().map(this::withoutFormerKeys).toList());
        } catch (InvalidConfigException e) {
            throw CommandFailure.usage(StartOptions.inWords(e.getMessage()));
        }
    }

    private SettingsSource fileSettings() {
        try {
            return new SettingsSource(config.toString(), PropertiesFile.read("--config", config))
                    .withVariables(warning -> System.err.println("sluice: " + warning));
        } catch (InvalidConfigException e) {
            throw CommandFailure.usage(e.getMessage());
        }
    }

    /** The one in the distribution; null if there is none, as in a program that is put together in another way. */
    private static Path shippedConfig() {
        String home = System.getProperty("sluice.home");
        Path file = home == null ? null : Path.of(home, "config", "sluice.properties");
        return file != null && Files.exists(file) ? file : null;
    }

    private SettingsSource withoutFormerKeys(SettingsSource source) {
        Map<String, String> values = new LinkedHashMap<>(source.values());
        source.values().keySet().stream().filter(FormerKeys::contains).forEach(unused::add);
        values.keySet().removeAll(unused);
        return new SettingsSource(source.where(), values);
    }
}
