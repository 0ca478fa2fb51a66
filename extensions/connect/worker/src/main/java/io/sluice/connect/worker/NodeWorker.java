/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import io.sluice.connect.worker.check.SourceHost;
import io.sluice.connect.worker.check.SourceTopics;
import io.sluice.connect.worker.check.Sources;
import io.sluice.connect.worker.offset.OffsetsTopicGuard;
import io.sluice.connect.worker.secret.RedactedDeadLetters;
import io.sluice.connect.worker.secret.WorkerSecrets;
import io.sluice.connect.worker.sink.GuardedSinkTask;
import io.sluice.connect.worker.truncate.CleanupPolicies;
import io.sluice.connect.worker.truncate.CompactedTopics;
import io.sluice.connect.worker.truncate.TruncateFilter;
import io.sluice.engine.child.Child;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.runtime.Connect;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.ConnectRestServer;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.slf4j.LoggerFactory;

/**
 * Puts Connect's distributed runtime together. {@code ConnectDistributed} would do that too, but it leaves no room for
 * another plugin scan, REST client or herder.
 */
final class NodeWorker {
    /** Returns when the worker is in its group and serves requests. Connect's shutdown hook stops it. */
    void start(Child child, Map<String, String> settings) throws ExecutionException, InterruptedException {
        Path folder = Path.of(settings.remove("sluice.plugin.folder"));
        List<Path> installed = Pattern.compile("/")
                .splitAsStream(settings.remove("sluice.plugin.names"))
                .filter(name -> !name.isEmpty())
                .map(folder::resolve)
                .toList();
        WorkerSecrets secrets = new WorkerSecrets(settings);
        secrets.redactOutput();
        String authorization = settings.remove("sluice.node.authorization");
        settings.merge("rest.extension.classes", NodeExtension.class.getName(), (theirs, own) -> own + "," + theirs);

        settings.put("producer.key.serializer", OffsetsTopicGuard.class.getName());
        settings.put("producer." + OffsetsTopicGuard.TOPIC, settings.get("offset.storage.topic"));
        settings.put("producer.value.serializer", RedactedDeadLetters.class.getName());
        Plugins plugins = PluginScan.load(withFilesSink(installed), settings);
        plugins.compareAndSwapWithDelegatingLoader();
        DistributedConfig config = new DistributedConfig(settings);
        // The first connection to the node takes as long as the start of the REST server.
        FutureTask<String> connected = new FutureTask<>(config::kafkaClusterId);
        new Thread(connected, "first-connection").start();
        RestClient client = new NodeRestClient(config, authorization, secrets);
        Map<String, Object> ofServer = config.originals();
        ofServer.put(NodeExtension.CHILD, child);
        ofServer.put(NodeExtension.SECRETS, secrets);
        ConnectRestServer server = new ConnectRestServer(config.rebalanceTimeout(), client, ofServer);
        server.initializeServer();
        ConnectorClientConfigOverridePolicy policy = plugins.newPlugin(
                config.getString(WorkerConfig.CONNECTOR_CLIENT_POLICY_CLASS_CONFIG),
                config,
                ConnectorClientConfigOverridePolicy.class);
        connected.get();
        String workerId = settings.get("rest.advertised.host.name") + ":" + settings.get("rest.advertised.port");
        String url = server.advertisedUrl().toString();
        DistributedHerder herder = secrets.herder(config, workerId, plugins, policy, url, client);
        Sources sources = ((SourceHost) herder).sources();
        var truncates = new TruncateFilter(
                new CleanupPolicies(settings)::isCompacted,
                new CompactedTopics(herder.connectMetrics().metrics()));
        var topics = new SourceTopics(settings);
        ((PluginScan.Scanned) plugins).taskFactory =
                (type, tasks) -> GuardedSinkTask.around(topics.around(type, sources.newTask(type, tasks, truncates)));
        new Connect<>(herder, server).start();
        sources.startMonitor();

        HerderHealth health = new HerderHealth(herder);
        health.awaitFirstAnswer();
        int port = server.serverUrl().getPort();
        LoggerFactory.getLogger(NodeWorker.class).info("The worker {} is ready on port {}", workerId, port);
        child.ready(port, health::isHealthy);
    }

    /** It is a plugin beside the worker's jar, because on the class path its AWS SDK would mix with that of others. */
    private static List<Path> withFilesSink(List<Path> installed) {
        Path jar = Path.of(System.getProperty("java.class.path")).resolveSibling("sluice-connect-files.jar");
        return Stream.concat(installed.stream(), Stream.of(jar).filter(Files::exists))
                .toList();
    }
}
