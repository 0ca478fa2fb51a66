/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cluster.StartupException;
import io.sluice.connect.service.PluginFolder;
import io.sluice.node.directory.StartingVoters;
import io.sluice.node.port.NodePorts;
import io.sluice.security.user.FirstUsers;
import io.sluice.server.Broker;
import io.sluice.server.StartCheck;
import io.sluice.server.logging.JournalLayout;
import io.sluice.server.logging.Logging;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Findings;
import io.sluice.settings.SettingsSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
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
 * SIGTERM and SIGINT stop it cleanly with exit code 0. What keeps it from starting is one line for each problem on
 * stderr, and exit code 2.
 */
@Command(
        name = "start",
        description = "Start a broker.",
        footer = {
            "",
            "--config and -D take Kafka's settings (num.partitions, log.retention.ms, ...) and Sluice's own"
                    + " (sluice.*). Each of these overrides those before it: --default, the file, KAFKA_* variables, -D,"
                    + " the other options.",
            "To start a cluster, give every node the same --seeds and --voters, and its own --node, --akka, --kafka,"
                    + " --http and --data. A node that joins later needs no --voters."
        })
public final class StartCommand implements Callable<Integer> {
    static final String DATA_LINK = "SLUICE_DATA_LINK";

    private static final Pattern MISTAKEN_PATH = Pattern.compile("^~|\\s#");

    private final boolean inContainer = Boolean.parseBoolean(System.getenv(Container.VARIABLE));

    @Option(names = "--data", paramLabel = "DIR", description = "Data folder (default: ./data).")
    private Path data;

    @Option(
            names = "--kafka",
            paramLabel = "[HOST:]PORT",
            description = "Address for Kafka clients (default: 127.0.0.1:9092). Port 0 picks a free port; host 0.0.0.0"
                    + " listens on every interface.")
    private String kafka;

    @Option(
            names = "--http",
            paramLabel = "[HOST:]PORT",
            description =
                    "Address for HTTP: console, REST, WebSocket, health, metrics (default: 127.0.0.1:8080). Port 0"
                            + " picks a free port; 'none' turns HTTP off.")
    private String http;

    @Option(
            names = "--mqtt",
            paramLabel = "[HOST:]PORT",
            description = "Address for MQTT, also over WebSocket (default: none). The usual port is 1883.")
    private String mqtt;

    @Option(
            names = "--mqtts",
            paramLabel = "[HOST:]PORT",
            description = "Address for MQTT with TLS, also over WebSocket (default: none). The usual port is 8883.")
    private String mqtts;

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
            description = "Addresses (--akka) of the cluster's nodes; give every node the same list (default: none, a"
                    + " cluster of one node).")
    private String seeds;

    @Option(
            names = "--voters",
            paramLabel = "N,...",
            description =
                    "Numbers of the 1, 3 or 5 nodes that found a new cluster and vote on its metadata; give each of"
                            + " them the same list. Later, only 'sluice cluster voters' changes them.")
    private String voters;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A .properties file with settings (default: config/sluice.properties beside bin/sluice).")
    private Path config;

    @Option(names = "-D", paramLabel = "KEY=VALUE", description = "A setting; can be repeated.")
    private Map<String, String> properties = Map.of();

    @Option(
            names = "--default",
            paramLabel = "KEY=VALUE",
            description = "A setting that applies unless the configuration has its own; can be repeated.")
    private Map<String, String> defaults = Map.of();

    @Option(
            names = "--kafka-variables",
            defaultValue = "${env:SLUICE_KAFKA_VARIABLES:-false}",
            fallbackValue = "true",
            arity = "0..1",
            paramLabel = "true|false",
            description =
                    "Read settings from KAFKA_* and KAFKA_CFG_* variables, as Kafka's container images do (default:"
                            + " SLUICE_KAFKA_VARIABLES, or false).")
    private boolean kafkaVariables;

    @Option(
            names = "--restore",
            fallbackValue = "true",
            arity = "0..1",
            paramLabel = "BACKUP",
            description =
                    "Restore a lost cluster from sluice.tier.store; give it to every node. Uses the newest backup, the"
                            + " one with this name, or with 'tiered' only the tiered topics. If the store has several"
                            + " clusters, write CLUSTER_ID or CLUSTER_ID/NAME. A node that has data ignores it.")
    private String restore;

    @Option(
            names = "--check",
            description =
                    "Only check the settings: print each warning and refusal, and exit with 0 or 2. Opens no port and"
                            + " writes nothing.")
    private boolean check;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            description = "error, warn (default), info (default in the image), debug or trace. The log goes to stderr.")
    private String logLevel = inContainer ? "info" : "warn";

    @Option(
            names = "--log-file",
            paramLabel = "FILE",
            description =
                    "Also write the log to this file, with stack traces. At 50 MB a new file is started; the last four"
                            + " are kept as FILE.1 to FILE.4.")
    private Path logFile;

    @Spec
    private CommandSpec command;

    /** Somebody wants the process to end, so that the node stopping is no surprise. */
    private volatile boolean asked;

    @Override
    public Integer call() throws Exception {
        if (!List.of("error", "warn", "info", "debug", "trace").contains(logLevel.toLowerCase(Locale.ROOT))) {
            throw CommandFailure.usage("--log-level: \"" + logLevel + "\" is not error, warn, info, debug or trace");
        }
        rememberNamesBriefly();
        Findings findings = new Findings();
        BrokerSettings settings = settings(findings);
        if (check || !findings.refusals().isEmpty()) {
            return report(findings, settings);
        }
        Logging.broker(
                logLevel,
                logFile,
                settings.security().kafkaAuthenticates() || settings.security().authorizes());
        Logger log = LoggerFactory.getLogger(StartCommand.class);
        log.info(
                "Sluice {} starts as node {}: data={} listeners={} http={} config={}",
                Version.text(),
                settings.nodeId(),
                folder(settings),
                settings.listeners(),
                settings.http().map(address -> scheme(settings) + address).orElse("none"),
                config == null ? "none" : config);
        findings.warnings().forEach(warning -> log.warn("{}", StartOptions.inWords(warning)));
        linkData(settings, log);
        Path plugins = PluginFolder.configured(settings, settings.dataDirectory());
        Optional.ofNullable(System.getProperty("sluice.home"))
                .ifPresent(home -> BundledConnectors.update(Path.of(home), plugins, log::warn));
        Broker broker = start(settings);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(broker, stopped), "stop"));
        command.commandLine().getOut().println(JournalLayout.forStdout(readyLine(broker, settings)));
        ServiceManager.notifyStarted();
        broker.whenStopped().thenRun(stopped::countDown);
        stopped.await();
        if (!asked) {
            throw CommandFailure.failed("the node stopped by itself; see the log for the reason");
        }
        return 0;
    }

    private int report(Findings findings, BrokerSettings settings) {
        PrintWriter err = command.commandLine().getErr();
        if (findings.refusals().isEmpty()) {
            StartCheck.run(settings, InstantSource.system(), findings);
        }
        List<Integer> actualVoters =
                findings.refusals().isEmpty() ? StartingVoters.check(settings, findings) : List.of();
        findings.refusals().forEach(line -> err.println("sluice: " + StartOptions.inWords(line)));
        findings.warnings().forEach(line -> err.println("sluice: warning: " + StartOptions.inWords(line)));
        if (!findings.refusals().isEmpty()) {
            return CommandFailure.USAGE;
        }
        command.commandLine()
                .getOut()
                .println("The settings are valid: node=" + settings.nodeId() + " listeners=" + settings.listeners()
                        + " voters=" + actualVoters + " data=" + folder(settings));
        return 0;
    }

    /**
     * Scripts compare the whole line, so it stays as it is for them. Somebody at a terminal also sees whether the port
     * uses HTTPS, and where the data is. A folder whose name looks like a mistake is always shown.
     */
    private static String readyLine(Broker broker, BrokerSettings settings) {
        boolean terminal = ProgressLine.isTerminal("out");
        boolean showsData = terminal
                || MISTAKEN_PATH.matcher(settings.dataDirectory().toString()).find();
        return "Sluice " + Version.text() + " ready: kafka=" + broker.bootstrap()
                + broker.http()
                        .map(address -> " http=" + (terminal ? scheme(settings) : "") + address)
                        .orElse("")
                + broker.mqtt().map(address -> " mqtt=" + address).orElse("")
                + broker.mqtts().map(address -> " mqtts=" + address).orElse("")
                + (showsData ? " data=" + folder(settings) : "");
    }

    private static String scheme(BrokerSettings settings) {
        return settings.security().https() ? "https://" : "";
    }

    /** The health check of a container has a fixed command, but a configuration may move the data. */
    private static void linkData(BrokerSettings settings, Logger log) {
        String name = System.getenv().getOrDefault(DATA_LINK, "");
        if (name.isEmpty()) {
            return;
        }
        try {
            Path link = Path.of(name);
            if (Files.isSymbolicLink(link)) {
                Files.delete(link);
            }
            Files.createSymbolicLink(link, folder(settings));
        } catch (IOException e) {
            log.warn("{}: can't create the link {}, so a health check can't use it: {}", DATA_LINK, name, e.toString());
        }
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
            // Whoever starts the nodes of a cluster one after the other must not wait for the first to find its peers.
            return settings.cluster().hasSeeds()
                    ? Broker.start(settings, ServiceManager::notifyStarted)
                    : Broker.start(settings);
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

    /** The settings of all sources, of which later ones win. The files that they name are checked too. */
    private BrokerSettings settings(Findings findings) {
        Configuration configuration = Configuration.read(config, kafkaVariables, findings);
        config = configuration.file();
        Map<String, String> allDefaults = new HashMap<>(inContainer ? Container.DEFAULTS : Map.of());
        allDefaults.putAll(defaults);
        allDefaults.putAll(configuration.defaults());
        List<SettingsSource> sources = new ArrayList<>(configuration.sources());
        SettingsSource typed = new SettingsSource("-D", properties);
        typed.secretKeys()
                .forEach(key -> findings.warn("-D " + key + ": other users of this machine can see the value in the"
                        + " process list; move it to the file of --config"));
        sources.add(typed);
        sources.addAll(new StartOptions(sources)
                .set("--data", "log.dirs", data)
                .setListener("--kafka", "listeners", kafka)
                .set("--node", "node.id", node)
                .setAddress("--http", "sluice.http.listen", http)
                .setAddress("--mqtt", "sluice.mqtt.listen", mqtt)
                .setAddress("--mqtts", "sluice.mqtts.listen", mqtts)
                .setAddress("--akka", "sluice.cluster.listen", akka)
                .set("--seeds", "sluice.cluster.seeds", seeds)
                .set("--voters", "sluice.cluster.voters", voters)
                .set("--restore", "sluice.tier.restore", restore)
                .sources());
        BrokerSettings settings = BrokerSettings.read(allDefaults, sources, findings);
        NodePorts.check(settings, InstantSource.system(), findings);
        if (inContainer && findings.refusals().isEmpty()) {
            Container.checkAdvertised(settings, findings);
        }
        if (check && !Files.exists(settings.dataDirectory().resolve("node.properties"))) {
            findings.check(() -> FirstUsers.read(settings.security()));
        } else if (check) {
            FirstUsers.problem(settings.security())
                    .ifPresent(reason ->
                            findings.warn(reason + "; this matters only if the cluster has never had a user"));
        }
        return settings;
    }
}
