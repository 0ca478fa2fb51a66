/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.Failures;
import io.sluice.cluster.metadata.MetadataLevels;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** One of a mirror's two clusters. Every failure is a {@link CommandFailure} that says which of them it was. */
final class Cluster implements AutoCloseable {
    private static final Set<String> CONSUMER_PROTOCOLS = Set.of("", "consumer", "streams");

    private final Connection connection;
    private final boolean isSource;
    private final Admin admin;
    private final Map<IsolationLevel, RecordReader> readers = new EnumMap<>(IsolationLevel.class);

    private Cluster(Connection connection, boolean isSource) {
        this.connection = connection;
        this.isSource = isSource;
        admin = call(connection::admin);
    }

    static Cluster source(Connection connection) {
        return new Cluster(connection, true);
    }

    static Cluster here(Connection connection) {
        return new Cluster(connection, false);
    }

    String id() {
        return String.valueOf(get(admin.describeCluster().clusterId()));
    }

    int nodes() {
        return get(admin.describeCluster().nodes()).size();
    }

    Set<String> topicNames() {
        return get(admin.listTopics().names());
    }

    SortedMap<String, Topic> topics(Collection<String> names) {
        Map<String, TopicDescription> described =
                get(admin.describeTopics(names).allTopicNames());
        Map<ConfigResource, Config> configs =
                get(admin.describeConfigs(names.stream().map(Cluster::resource).toList())
                        .all());
        SortedMap<String, Topic> topics = new TreeMap<>();
        described.forEach((name, topic) -> topics.put(
                name,
                Topic.of(
                        name,
                        topic.topicId(),
                        topic.partitions().size(),
                        topic.partitions().get(0).replicas().size(),
                        configs.get(resource(name)))));
        return topics;
    }

    /** The copies that exist, by the names of their sources. */
    Map<String, Topic> copies(Mirror mirror, Set<String> topics) {
        Set<String> existing = topicNames();
        Map<String, Topic> found = topics(
                topics.stream().map(mirror::copyOf).filter(existing::contains).toList());
        return topics.stream()
                .filter(topic -> found.containsKey(mirror.copyOf(topic)))
                .collect(Collectors.toMap(topic -> topic, topic -> found.get(mirror.copyOf(topic))));
    }

    /** MirrorMaker only logs it when it may not read a topic. */
    List<String> unreadable(Collection<String> topics) {
        var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        return get(admin.describeTopics(topics, options).allTopicNames()).values().stream()
                .filter(topic -> topic.authorizedOperations() != null
                        && !topic.authorizedOperations().contains(AclOperation.READ))
                .map(TopicDescription::name)
                .toList();
    }

    /** By name. A running MirrorMaker may be faster, and its topics are returned as they are. */
    Map<String, Topic> create(Collection<NewTopic> topics) {
        CreateTopicsResult result = admin.createTopics(topics);
        Map<String, Topic> created = new HashMap<>();
        List<String> existing = new ArrayList<>();
        for (NewTopic topic : topics) {
            String name = topic.name();
            if (failsWith(TopicExistsException.class, result.topicId(name))) {
                existing.add(name);
                continue;
            }
            created.put(
                    name,
                    Topic.of(
                            name,
                            get(name, result.topicId(name)),
                            topic.numPartitions(),
                            get(name, result.replicationFactor(name)),
                            get(name, result.config(name))));
        }
        created.putAll(topics(existing));
        return created;
    }

    /** A running MirrorMaker may be faster here too. */
    void grow(String topic, int partitions) {
        KafkaFuture<Void> grown = admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions)))
                .all();
        if (!failsWith(InvalidPartitionsException.class, grown)
                || topics(List.of(topic)).get(topic).partitions() != partitions) {
            get(topic, grown);
        }
    }

    void deleteIfPresent(List<String> topics) {
        get(admin.deleteTopics(topics.stream().filter(topicNames()::contains).toList())
                .all());
    }

    boolean isSluice() {
        return get(admin.describeFeatures().featureMetadata())
                .supportedFeatures()
                .containsKey(MetadataLevels.FEATURE);
    }

    /** Of a Sluice: whether nobody has chosen a retention for its nodes. */
    boolean hasDefaultRetention() {
        String node = get(admin.describeCluster().nodes()).iterator().next().idString();
        var broker = new ConfigResource(ConfigResource.Type.BROKER, node);
        return get(admin.describeConfigs(List.of(broker)).all()).get(broker).entries().stream()
                .filter(entry -> entry.name().matches("log\\.retention\\.(ms|minutes|hours)"))
                .allMatch(ConfigEntry::isDefault);
    }

    void deleteGroupIfPresent(String group) {
        if (groups(listed -> listed.groupId().equals(group)).contains(group)) {
            get(admin.deleteConsumerGroups(List.of(group)).all());
        }
    }

    /** @param settings by topic */
    void configure(Map<String, Map<String, String>> settings) {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        settings.forEach((topic, values) ->
                values.forEach((key, value) -> changes.computeIfAbsent(resource(topic), unused -> new ArrayList<>())
                        .add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))));
        admin.incrementalAlterConfigs(changes).values().forEach((topic, result) -> get(topic.name(), result));
    }

    Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return offsets(partitions, unused -> OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return offsets(partitions, unused -> OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    }

    Map<TopicPartition, Long> stableEnds(Collection<TopicPartition> partitions) {
        return offsets(partitions, unused -> OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    }

    /** The timestamp of the first committed record between these offsets, for the partitions that have one. */
    Map<TopicPartition, Long> firstTimestamps(Map<TopicPartition, Long> from, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> timestamps = new HashMap<>();
        read(IsolationLevel.READ_COMMITTED, from, ends, record -> {
            timestamps.put(partitionOf(record), record.timestamp());
            return false;
        });
        return timestamps;
    }

    /** The first committed record between these offsets, for the partitions that have one. */
    Map<TopicPartition, Fingerprint> firstRecords(Map<TopicPartition, Long> from, Map<TopicPartition, Long> ends) {
        MessageDigest digest = Fingerprint.digest();
        Map<TopicPartition, Fingerprint> records = new HashMap<>();
        read(IsolationLevel.READ_COMMITTED, from, ends, record -> {
            records.put(partitionOf(record), Fingerprint.of(record, digest));
            return false;
        });
        return records;
    }

    /** The partitions that have no record with the content of the given one among so many last offsets. */
    Set<TopicPartition> lacking(Map<TopicPartition, Fingerprint> records, long lastOffsets) {
        // A mirror's position can become visible before the records of the same transaction.
        IsolationLevel isolation = IsolationLevel.READ_UNCOMMITTED;
        Set<TopicPartition> lacking = new HashSet<>(records.keySet());
        Map<TopicPartition, Long> from = offsets(
                lacking,
                partition -> OffsetSpec.forTimestamp(records.get(partition).timestamp()),
                isolation);
        from.values().removeIf(offset -> offset < 0);
        Map<TopicPartition, Long> ends = ends(from.keySet());
        from.replaceAll((partition, offset) -> Math.max(offset, ends.get(partition) - lastOffsets));
        MessageDigest digest = Fingerprint.digest();
        read(isolation, from, ends, record -> {
            TopicPartition partition = partitionOf(record);
            Fingerprint wanted = records.get(partition);
            if (record.timestamp() == wanted.timestamp()
                    && Fingerprint.of(record, digest).content() == wanted.content()) {
                lacking.remove(partition);
            }
            return lacking.contains(partition);
        });
        return lacking;
    }

    void write(List<ProducerRecord<byte[], byte[]>> records) {
        call(() -> {
            try (var producer = connection.producer(Map.of())) {
                for (Future<RecordMetadata> sent :
                        records.stream().map(producer::send).toList()) {
                    sent.get();
                }
            }
            return null;
        });
    }

    static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    /** The partitions, as far as they reach now. */
    Map<TopicPartition, Log> logs(Collection<TopicPartition> partitions) {
        return logsBetween(starts(partitions), ends(partitions));
    }

    /** The partitions, up to their open transactions. */
    Map<TopicPartition, Log> stableLogs(Collection<TopicPartition> partitions) {
        return logsBetween(starts(partitions), stableEnds(partitions));
    }

    private Map<TopicPartition, Log> logsBetween(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Log> logs = new HashMap<>();
        ends.forEach(
                (partition, end) -> logs.put(partition, new PartitionLog(this, partition, starts.get(partition), end)));
        return logs;
    }

    private record PartitionLog(Cluster cluster, TopicPartition partition, long start, long end) implements Log {
        @Override
        public long offsetOf(long timestamp) {
            return timestamp < 0
                    ? start
                    : cluster.call(() -> cluster.reader(IsolationLevel.READ_COMMITTED)
                                    .offsetOf(partition, timestamp))
                            .orElse(start);
        }

        @Override
        public void read(long from, Predicate<Fingerprint> more) {
            MessageDigest digest = Fingerprint.digest();
            cluster.read(
                    IsolationLevel.READ_COMMITTED,
                    Map.of(partition, Math.max(start, from)),
                    Map.of(partition, end),
                    record -> more.test(Fingerprint.of(record, digest)));
        }
    }

    List<String> consumerGroups() {
        return groups(group -> !isShareGroup(group) && CONSUMER_PROTOCOLS.contains(group.protocol()));
    }

    List<String> shareGroups() {
        return groups(Cluster::isShareGroup);
    }

    List<String> streamsGroups() {
        return groups(group -> group.type().equals(Optional.of(GroupType.STREAMS)));
    }

    /** The groups that have members. */
    Set<String> activeGroups() {
        Set<String> active = new HashSet<>();
        for (GroupListing group : get(admin.listGroups().all())) {
            String name = group.groupId();
            // Before Kafka 2.6, the list has no states.
            boolean isActive = group.groupState()
                    .map(state -> state != GroupState.EMPTY && state != GroupState.DEAD)
                    .orElseGet(() -> group.protocol().equals("consumer")
                            && !get(admin.describeConsumerGroups(List.of(name)).all())
                                    .get(name)
                                    .members()
                                    .isEmpty());
            if (isActive) {
                active.add(name);
            }
        }
        return active;
    }

    /** By group. */
    Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets(Collection<String> groups) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = new HashMap<>();
        if (!groups.isEmpty()) {
            Map<String, ListConsumerGroupOffsetsSpec> all = new HashMap<>();
            groups.forEach(group -> all.put(group, new ListConsumerGroupOffsetsSpec()));
            get(admin.listConsumerGroupOffsets(all).all()).forEach((group, committed) -> {
                offsets.put(group, new HashMap<>(committed));
                offsets.get(group).values().removeIf(Objects::isNull);
            });
        }
        return offsets;
    }

    void commit(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        get("group " + group, admin.alterConsumerGroupOffsets(group, offsets).all());
    }

    /** Empty if the cluster checks no rights. */
    Optional<Collection<AclBinding>> acls() {
        return call(() -> {
            try {
                return Optional.of(connection.await(
                        admin.describeAcls(AclBindingFilter.ANY).values()));
            } catch (SecurityDisabledException e) {
                return Optional.empty();
            } catch (ClusterAuthorizationException e) {
                throw withoutRight("DESCRIBE", "ACLs");
            }
        });
    }

    void add(List<AclBinding> acls) {
        if (!acls.isEmpty()) {
            admin.createAcls(acls).values().forEach((acl, result) -> get("the ACL " + acl, result));
        }
    }

    Map<ClientQuotaEntity, Map<String, Double>> quotas() {
        return call(() -> {
            try {
                return connection.await(
                        admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
            } catch (ClusterAuthorizationException e) {
                throw withoutRight("DESCRIBE_CONFIGS", "quotas");
            }
        });
    }

    void set(List<ClientQuotaAlteration> quotas) {
        if (!quotas.isEmpty()) {
            admin.alterClientQuotas(quotas)
                    .values()
                    .forEach((entity, result) -> get("the quota of " + entity.entries(), result));
        }
    }

    /** Those with a stored password. */
    Set<String> users() {
        return Set.copyOf(get(admin.describeUserScramCredentials().users()));
    }

    @Override
    public void close() {
        readers.values().forEach(RecordReader::close);
        admin.close(Duration.ZERO);
    }

    private List<String> groups(Predicate<GroupListing> kind) {
        return get(admin.listGroups().all()).stream()
                .filter(kind)
                .map(GroupListing::groupId)
                .toList();
    }

    private static boolean isShareGroup(GroupListing group) {
        return group.type().equals(Optional.of(GroupType.SHARE));
    }

    private Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions,
            Function<TopicPartition, OffsetSpec> spec,
            IsolationLevel isolation) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (!partitions.isEmpty()) {
            Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
            partitions.forEach(partition -> specs.put(partition, spec.apply(partition)));
            get(admin.listOffsets(specs, new ListOffsetsOptions(isolation)).all())
                    .forEach((partition, result) -> offsets.put(partition, result.offset()));
        }
        return offsets;
    }

    void read(
            IsolationLevel isolation,
            Map<TopicPartition, Long> from,
            Map<TopicPartition, Long> ends,
            Predicate<ConsumerRecord<byte[], byte[]>> more) {
        call(() -> {
            reader(isolation).read(from, ends, more);
            return null;
        });
    }

    private RecordReader reader(IsolationLevel isolation) {
        return readers.computeIfAbsent(isolation, level -> new RecordReader(connection, level));
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static CommandFailure withoutRight(String operation, String what) {
        return CommandFailure.failed("not authorized: the user needs " + operation + " on the cluster to read its "
                + what + "; or create the mirror with --no-acls");
    }

    private boolean failsWith(Class<? extends Exception> kind, KafkaFuture<?> future) {
        try {
            get(future);
            return false;
        } catch (CommandFailure e) {
            return kind.isInstance(e.getCause());
        }
    }

    private <T> T get(KafkaFuture<T> future) {
        return call(() -> connection.await(future));
    }

    private <T> T get(String subject, KafkaFuture<T> future) {
        try {
            return get(future);
        } catch (CommandFailure e) {
            throw CommandFailure.failed(subject + ": " + e.getMessage(), e);
        }
    }

    private <T> T call(Callable<T> request) {
        try {
            return request.call();
        } catch (Exception e) {
            String line = Failures.line(Failures.unwrap(e));
            if (line.contains("JAAS config")) {
                // Kafka's message quotes the word that it does not understand, which may be the password.
                line = "sasl.jaas.config in --client-config is not valid";
            }
            if (isSource) {
                line = "the source: "
                        + line.replace("--bootstrap", "--from").replace("--client-config", "--from-config");
            }
            throw e instanceof CommandFailure failure && failure.exitCode() == CommandFailure.USAGE
                    ? CommandFailure.usage(line)
                    : CommandFailure.failed(line, e);
        }
    }
}
