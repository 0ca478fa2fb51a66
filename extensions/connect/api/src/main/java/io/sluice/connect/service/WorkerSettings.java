/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import static java.util.Map.entry;

import io.sluice.security.engine.EngineResources;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.InvalidConfigException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The configuration of a node's worker: Sluice's defaults, the operator's changes, and what only the node may set. */
final class WorkerSettings {
    private static final String PREFIX = "sluice.connect.worker.";
    private static final String ALLOWLIST = "connector.client.config.override.allowlist";
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";

    /** docs/reference/connect-worker.md has the reason for each. */
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            entry("exactly.once.source.support", "enabled"),
            entry("consumer.isolation.level", "read_committed"),
            entry("scheduled.rebalance.max.delay.ms", "20000"),
            entry("offset.flush.interval.ms", "5000"),
            entry("key.converter", JSON),
            entry("key.converter.schemas.enable", "false"),
            entry("value.converter", JSON),
            entry("value.converter.schemas.enable", "false"),
            // The converter would turn a NULL into the default of its column.
            entry("value.converter.replace.null.with.default", "false"),
            entry("plugin.discovery", "service_load"),
            entry("offset.storage.partitions", "5"),
            entry("offset.storage.replication.factor", "-1"));

    /** Settings of Kafka's clients that a connector may change. None names a server, a file or a login. */
    private static final Set<String> TUNING = Set.of(String.join(
                    " ",
                    "acks batch.size buffer.memory compression.type compression.gzip.level compression.lz4.level",
                    "compression.zstd.level delivery.timeout.ms enable.idempotence linger.ms max.block.ms",
                    "max.in.flight.requests.per.connection max.request.size partitioner.class partitioner.ignore.keys",
                    "transaction.timeout.ms",
                    "allow.auto.create.topics auto.offset.reset fetch.max.bytes fetch.max.wait.ms fetch.min.bytes",
                    "group.id heartbeat.interval.ms isolation.level",
                    "max.partition.fetch.bytes max.poll.interval.ms max.poll.records partition.assignment.strategy",
                    "session.timeout.ms",
                    "client.id client.rack connections.max.idle.ms default.api.timeout.ms metadata.max.age.ms",
                    "receive.buffer.bytes reconnect.backoff.max.ms reconnect.backoff.ms request.timeout.ms retries",
                    "retry.backoff.max.ms retry.backoff.ms send.buffer.bytes")
            .split(" "));

    /** The worker's identity, its topics and its ports. */
    private static final Pattern OWNED = Pattern.compile("((producer|consumer|admin)\\.)?"
            + "(bootstrap\\.servers|security\\.protocol|sasl\\..*|ssl\\.(trust|key)store\\..*)"
            + "|group\\.id|(config|offset|status)\\.storage\\.topic|plugin\\.path|sluice\\..*"
            + "|(admin\\.)?listeners.*|rest\\.advertised\\..*|connector\\.client\\.config\\.override\\.policy");

    private final Map<String, String> overrides = new HashMap<>();

    /** @throws InvalidConfigException if the operator has set what only the node may set */
    WorkerSettings(BrokerSettings settings) {
        settings.values().forEach((name, value) -> {
            if (name.startsWith(PREFIX)) {
                String key = name.substring(PREFIX.length());
                if (OWNED.matcher(key).matches()) {
                    throw new InvalidConfigException(name + ": the node sets this for its Connect worker; remove it");
                }
                overrides.put(key, value);
            }
        });
    }

    /**
     * @param client how the worker's Kafka clients connect and log in. A connector's clients replace only the login
     * @param http where other workers reach this node
     */
    Map<String, String> with(Map<String, String> client, InetSocketAddress http, boolean https) {
        Map<String, String> all = new HashMap<>(DEFAULTS);
        all.putAll(overrides);
        // With the other protocol the broker has this setting, and a consumer refuses it.
        if (all.getOrDefault("consumer.group.protocol", "classic").equalsIgnoreCase("classic")) {
            all.putIfAbsent("consumer.session.timeout.ms", "10000");
        }
        for (String prefix : List.of("", "producer.", "consumer.", "admin.")) {
            client.forEach((key, value) -> all.put(prefix + key, value));
        }
        all.put("group.id", EngineResources.CONNECT.group());
        all.put("config.storage.topic", EngineResources.CONNECT_CONFIGS);
        all.put("offset.storage.topic", EngineResources.CONNECT_OFFSETS);
        all.put("status.storage.topic", EngineResources.CONNECT_STATUS);
        all.put("listeners", "http://127.0.0.1:0");
        all.put("admin.listeners", "");
        all.put("rest.advertised.listener", https ? "https" : "http");
        all.put("rest.advertised.host.name", WorkerId.host(http));
        all.put("rest.advertised.port", Integer.toString(http.getPort()));
        all.put("connector.client.config.override.policy", "Allowlist");
        all.put(ALLOWLIST, allowlist());
        return all;
    }

    /** The node refuses a user's own login, and adds the derived one with these two settings. */
    private String allowlist() {
        Set<String> allowed = new TreeSet<>(TUNING);
        allowed.addAll(List.of("sasl.mechanism", "sasl.jaas.config"));
        allowed.addAll(ConfigKey.elements(overrides.get(ALLOWLIST)));
        return String.join(",", allowed);
    }
}
