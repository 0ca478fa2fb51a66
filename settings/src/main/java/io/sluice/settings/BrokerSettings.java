/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import io.sluice.log.backup.BackupKey;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The settings that one broker was started with: immutable, and valid as a whole, for {@link #parse} refuses everything else. What was
 * changed while it runs lies above them (see {@code ConfigResolver}). Durations and sizes carry their unit in the getter's name.
 */
public final class BrokerSettings {
    private static final String HTTPS = "https://";
    private static final String HTTP_LISTEN = "sluice.http.listen";
    private static final String HTTP_ADVERTISED = "sluice.http.advertised";
    private static final String NOWHERE = "none";
    private static final String CLUSTER_ID = "sluice.cluster.id";

    /** The longest time that can be counted in nanoseconds. */
    private static final long FOREVER_MS = Long.MAX_VALUE / 1_000_000;

    private final Map<String, String> values;
    private final List<ConfigLayer> layers;

    /** The values never change, and some are read for each request. */
    private final Map<String, ResolvedConfig> resolved = new ConcurrentHashMap<>();

    private final Path dataDirectory;
    private final boolean followsKafkaQuorum;
    private final ListenerAddresses addresses;
    private final ClusterSettings cluster;
    private final SecuritySettings security;
    private final Optional<ClusterSettings.HostPort> http;
    private final Optional<ClusterSettings.HostPort> httpAdvertised;
    private final Optional<ClusterSettings.HostPort> sqlListen;
    private final Map<String, ClusterSettings.HostPort> mqtt = new TreeMap<>();

    private BrokerSettings(WrittenSettings written) {
        Findings findings = written.findings();
        KeyChecks keys = new KeyChecks(written);
        Variables.resolve(written);
        keys.checkKnown();
        this.dataDirectory = DataFolder.choose(written);
        this.followsKafkaQuorum = new KafkaQuorum(written, nodeId(written), dataDirectory).follow();
        this.addresses = new ListenerAddresses(written);
        keys.checkUnknown();
        this.values = Collections.unmodifiableMap(written.values());
        this.layers = List.of(new ConfigLayer(ConfigSource.STATIC_BROKER, this.values));

        this.cluster = findings.attempt(() -> ClusterSettings.of(this), null);
        this.http = findings.attempt(this::httpAddress, Optional.empty());
        this.httpAdvertised = findings.attempt(() -> optionalAddress(HTTP_ADVERTISED), Optional.empty());
        this.sqlListen = findings.attempt(() -> optionalAddress("sluice.sql.listen"), Optional.empty());
        findings.check(() -> readMqttAddress(SecuritySettings.MQTT, "sluice.mqtt.listen"));
        findings.check(() -> readMqttAddress(SecuritySettings.MQTTS, "sluice.mqtts.listen"));
        this.security = new SecuritySettings(this, string(HTTP_LISTEN).startsWith(HTTPS), findings);
        checkTogether(findings);
    }

    private static int nodeId(WrittenSettings written) {
        List<ConfigLayer> layer = List.of(new ConfigLayer(ConfigSource.STATIC_BROKER, written.values()));
        return ResolvedConfig.of(ConfigCatalog.BROKER.get("node.id"), null, layer)
                .intValue();
    }

    private Optional<ClusterSettings.HostPort> optionalAddress(String key) {
        return Optional.of(string(key))
                .filter(address -> !address.isEmpty())
                .map(address -> ClusterSettings.address(key, address));
    }

    private Optional<ClusterSettings.HostPort> httpAddress() {
        String address = string(HTTP_LISTEN).replaceFirst("^https?://", "");
        return address.equals(NOWHERE) ? Optional.empty() : Optional.of(ClusterSettings.address(HTTP_LISTEN, address));
    }

    private void readMqttAddress(String listener, String key) {
        String address = string(key);
        if (!address.isEmpty() && !address.equals(NOWHERE)) {
            mqtt.put(listener, ClusterSettings.address(key, address));
        }
    }

    /** Kafka's and Sluice's defaults. */
    public static BrokerSettings defaults() {
        return parse(Map.of());
    }

    /** @throws InvalidConfigException if a setting is refused */
    public static BrokerSettings parse(Map<String, String> values) {
        return parse(List.of(new SettingsSource("", values)));
    }

    /**
     * Later sources win over earlier ones.
     *
     * @throws InvalidConfigException with all settings that are refused, and their sources
     */
    public static BrokerSettings parse(List<SettingsSource> sources) {
        Findings findings = new Findings();
        BrokerSettings settings = read(Map.of(), sources, findings);
        findings.throwIfRefused();
        return settings;
    }

    /**
     * Like {@link #parse}, but it reports to {@code findings}. After a refusal, the result is good only for further
     * checks, and {@link #cluster} may be null.
     *
     * @param defaults replace the built-in ones
     */
    public static BrokerSettings read(Map<String, String> defaults, List<SettingsSource> sources, Findings findings) {
        return new BrokerSettings(new WrittenSettings(defaults, sources, findings));
    }

    private void checkTogether(Findings findings) {
        String nodeId = values.get("node.id");
        String brokerId = values.get("broker.id");
        if (nodeId != null && brokerId != null && !nodeId.equals(brokerId)) {
            findings.refuse("broker.id=" + brokerId + ": must be the same as node.id=" + nodeId);
        }
        if (values.containsKey(CLUSTER_ID) && cluster != null && cluster.hasSeeds()) {
            findings.warn(CLUSTER_ID + ": without effect, because a cluster of several nodes always gets a random id");
        }
        TierChecks.checkStart(this, findings);
        ordered("group.min.session.timeout.ms", "group.max.session.timeout.ms", findings);
        ordered("log.cleaner.min.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms", findings);
    }

    private void ordered(String smaller, String larger, Findings findings) {
        if (longValue(smaller) > longValue(larger)) {
            findings.warn(smaller + "=" + longValue(smaller) + ": contradicts " + larger + "=" + longValue(larger)
                    + ", which should not be smaller");
        }
    }

    /** What was set, by key. It includes passwords, so never print it. */
    public Map<String, String> values() {
        return values;
    }

    /** Keys that were set and have no effect here. */
    public List<String> withoutEffect() {
        return values.keySet().stream()
                .filter(name -> ConfigCatalog.BROKER.get(name).effect() == Effect.NONE)
                .toList();
    }

    /** The value of a key; null if it has none. */
    public String string(String key) {
        return resolve(key).value();
    }

    public boolean booleanValue(String key) {
        return resolve(key).booleanValue();
    }

    public int intValue(String key) {
        return resolve(key).intValue();
    }

    public long longValue(String key) {
        return resolve(key).longValue();
    }

    public double doubleValue(String key) {
        return resolve(key).doubleValue();
    }

    private ResolvedConfig resolve(String key) {
        return resolved.computeIfAbsent(key, unused -> ResolvedConfig.of(ConfigCatalog.BROKER.get(key), null, layers));
    }

    public int nodeId() {
        return intValue("node.id");
    }

    /** Whether the user has written the listeners with their protocols, which a default or a bare address has not. */
    public boolean namesProtocols() {
        return addresses.areSpelledOut();
    }

    /** {@code broker.rack}. */
    public Optional<String> rack() {
        return Optional.ofNullable(string("broker.rack")).filter(rack -> !rack.isEmpty());
    }

    /** {@code replica.selector.class}: consumers may read from a replica in their own rack instead of the leader. */
    public boolean readsFromClosestReplica() {
        String selector = string("replica.selector.class");
        return selector == null || !selector.endsWith(".LeaderSelector");
    }

    /** {@code log.dirs} or {@code log.dir}. */
    public Path dataDirectory() {
        return dataDirectory;
    }

    /** {@code sluice.tier.store}, or the folder {@code tier} in the data directory. */
    public TierLocation tierLocation() {
        return TierLocation.parse(string(TierLocation.KEY).trim(), dataDirectory);
    }

    /** Whether {@code sluice.tier.store} is set. */
    public boolean hasTierStore() {
        return !string(TierLocation.KEY).isBlank();
    }

    /** Without what editors and shells add around it, so that every copy of a key opens the same backups. */
    public Optional<String> backupKey() {
        return Optional.ofNullable(string(BackupKey.SETTING))
                .map(key -> key.replace("\uFEFF", "").strip())
                .filter(key -> !key.isEmpty());
    }

    /** Whether seeds and voters come from {@code controller.quorum.voters}. */
    public boolean followsKafkaQuorum() {
        return followsKafkaQuorum;
    }

    /**
     * The id for a new cluster of one node. A larger one needs a random id, which is all that keeps a node with old data
     * out of a cluster that was created anew.
     */
    public Optional<String> newClusterId() {
        return Optional.ofNullable(values.get(CLUSTER_ID)).filter(id -> !id.isEmpty() && !cluster.hasSeeds());
    }

    /** {@code listeners}: at least one. */
    public List<Listener> listeners() {
        return addresses.bound();
    }

    /**
     * What a client of the listener of that name is told: {@code advertised.listeners}, or else {@code listeners} if that has a host name (its port is 0 where any
     * free one is taken). Empty if the client is told the address that it reached.
     */
    public Optional<Listener> advertised(String listenerName) {
        return addresses.advertised(listenerName).filter(told -> !told.host().isEmpty());
    }

    /** The same, also if {@code advertised.listeners} has a port without a host. The host is then empty. */
    public Optional<Listener> advertisedHostOrPort(String listenerName) {
        return addresses.advertised(listenerName);
    }

    /** {@code sluice.http.listen}: where HTTP is served; empty if it is not. */
    public Optional<ClusterSettings.HostPort> http() {
        return http;
    }

    /** {@code sluice.http.advertised}; empty if it is where HTTP listens. */
    public Optional<ClusterSettings.HostPort> httpAdvertised() {
        return httpAdvertised;
    }

    /** {@code sluice.sql.listen}; empty if it is not set, or if there is no HTTP. */
    public Optional<ClusterSettings.HostPort> sqlListen() {
        return http.flatMap(served -> sqlListen);
    }

    /** The MQTT ports that are turned on, by listener: {@link SecuritySettings#MQTT} and {@link SecuritySettings#MQTTS}. */
    public Map<String, ClusterSettings.HostPort> mqtt() {
        return Collections.unmodifiableMap(mqtt);
    }

    /** TLS, authentication and authorization. */
    public SecuritySettings security() {
        return security;
    }

    /** How this node finds the others. */
    public ClusterSettings cluster() {
        return cluster;
    }

    public int defaultPartitions() {
        return intValue("num.partitions");
    }

    /** -1 if it is not set: new topics then follow the cluster. */
    public short defaultReplicationFactor() {
        String key = "default.replication.factor";
        return (short) (values.containsKey(key) ? intValue(key) : -1);
    }

    public boolean autoCreateTopics() {
        return booleanValue("auto.create.topics.enable");
    }

    public boolean deleteTopicEnable() {
        return booleanValue("delete.topic.enable");
    }

    public int socketRequestMaxBytes() {
        return intValue("socket.request.max.bytes");
    }

    public int maxConnections() {
        return intValue("max.connections");
    }

    public int maxConnectionsPerIp() {
        return intValue("max.connections.per.ip");
    }

    public long connectionsMaxIdleMs() {
        long idleMs = longValue("connections.max.idle.ms");
        return idleMs < 0 ? FOREVER_MS : Math.min(idleMs, FOREVER_MS);
    }

    /** {@code num.network.threads}; empty for as many as suit the machine. */
    public OptionalInt networkThreads() {
        String set = string("num.network.threads");
        return set == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(set));
    }

    public int fetchMaxBytes() {
        return intValue("fetch.max.bytes");
    }

    public int fetchSessionsMax() {
        return intValue("max.incremental.fetch.session.cache.slots");
    }

    /** Most partitions in one answer of DescribeTopicPartitions. */
    public int describePartitionsMax() {
        return intValue("max.request.partition.size.limit");
    }

    public int groupInitialRebalanceDelayMs() {
        return intValue("group.initial.rebalance.delay.ms");
    }

    public int groupMinSessionTimeoutMs() {
        return intValue("group.min.session.timeout.ms");
    }

    public int groupMaxSessionTimeoutMs() {
        return intValue("group.max.session.timeout.ms");
    }

    /** Members of one group. */
    public int groupMaxSize() {
        return intValue("group.max.size");
    }

    public int offsetMetadataMaxBytes() {
        return intValue("offset.metadata.max.bytes");
    }

    public int offsetsCommitTimeoutMs() {
        return intValue("offsets.commit.timeout.ms");
    }

    /** Otherwise an offset also stays as long as its record. */
    public boolean hasChosenOffsetsRetention() {
        return values.containsKey("offsets.retention.minutes");
    }

    public long offsetsRetentionMs() {
        return longValue("offsets.retention.minutes") * 60_000;
    }

    public long offsetsRetentionCheckIntervalMs() {
        return longValue("offsets.retention.check.interval.ms");
    }

    public int transactionMaxTimeoutMs() {
        return intValue("transaction.max.timeout.ms");
    }

    /** How long a request may wait for the name of a leader that is being elected. */
    public int leaderWaitMaxMs() {
        return intValue("sluice.leader.wait.max.ms");
    }

    /** How often the meters are written to a file; 0 for never. */
    public long metricsFileIntervalMs() {
        return longValue("sluice.metrics.file.interval.ms");
    }

    public long logRetentionCheckIntervalMs() {
        return longValue("log.retention.check.interval.ms");
    }

    public boolean logCleanerEnable() {
        return booleanValue("log.cleaner.enable") && logCleanerThreads() > 0;
    }

    public int logCleanerThreads() {
        return intValue("log.cleaner.threads");
    }

    public long logCleanerDedupeBufferBytes() {
        return longValue("log.cleaner.dedupe.buffer.size");
    }

    public long logCleanerBackoffMs() {
        return longValue("log.cleaner.backoff.ms");
    }

    public int maxProducersPerPartition() {
        return intValue("sluice.producers.max.per.partition");
    }

    public int decompressedBatchMaxBytes() {
        return intValue("sluice.decompressed.batch.max.bytes");
    }

    public int placementGroups() {
        return intValue("sluice.placement.groups");
    }

    public int subscriptionsMax() {
        return intValue("sluice.subscriptions.max");
    }

    public int subscriptionBufferBytes() {
        return intValue("sluice.subscription.buffer.bytes");
    }

    public long subscriptionSharedBytes() {
        return longValue("sluice.subscription.shared.bytes");
    }

    public int subscriptionSlowMs() {
        return intValue("sluice.subscription.slow.ms");
    }

    public int subscriptionLingerMs() {
        return intValue("sluice.subscription.linger.ms");
    }

    /** Of all topics. */
    public int partitionsMax() {
        return intValue("sluice.partitions.max");
    }

    public int autoCreateTopicsRequestMax() {
        return intValue("sluice.auto.create.topics.request.max");
    }

    public int topicPartitionsMax() {
        return intValue("sluice.topic.partitions.max");
    }

    public long connectionInflightMaxBytes() {
        return longValue("sluice.connection.inflight.max.bytes");
    }

    /** {@code queued.max.request.bytes}, or {@code sluice.inflight.max.bytes} where that is -1. */
    public long inflightMaxBytes() {
        long queued = longValue("queued.max.request.bytes");
        return queued > 0 ? queued : longValue("sluice.inflight.max.bytes");
    }

    /** Requests of one connection that wait for their answer. */
    public int connectionRequestsMax() {
        return intValue("sluice.connection.requests.inflight.max");
    }

    public int connectionAllowanceBytes() {
        return intValue("sluice.connection.request.allowance.bytes");
    }

    public int connectionResponseBufferBytes() {
        return intValue("sluice.connection.response.buffer.bytes");
    }

    /** Largest request without records. */
    public int decodedRequestMaxBytes() {
        return intValue("sluice.request.decoded.max.bytes");
    }

    public long requestReceiveTimeoutMs() {
        return longValue("sluice.request.receive.timeout.ms");
    }

    public int replicaFetchMaxBytes() {
        return intValue("replica.fetch.max.bytes");
    }

    public int replicaFetchResponseMaxBytes() {
        return intValue("replica.fetch.response.max.bytes");
    }

    public int replicaSocketTimeoutMs() {
        return intValue("replica.socket.timeout.ms");
    }

    public long replicaFetchMemoryMaxBytes() {
        return longValue("sluice.replica.fetch.memory.max.bytes");
    }

    public int waitingFetchesMax() {
        return intValue("sluice.waiting.fetches.max");
    }

    public long partitionMailboxMaxBytes() {
        return longValue("sluice.partition.mailbox.max.bytes");
    }
}
