/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.testing;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.actors.replication.ReplicaSource;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.subscription.engine.SubscriptionEngine;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage.BrokerInfo;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.relay.RemoteCalls;
import io.sluice.log.ErrorCode;
import io.sluice.node.Exposure;
import io.sluice.node.MarkerWriter;
import io.sluice.node.Node;
import io.sluice.node.Node.Quorum;
import io.sluice.node.directory.DiskSpace;
import io.sluice.node.lag.Backlogs;
import io.sluice.node.produce.RecordProducer;
import io.sluice.queues.share.ShareGroups;
import io.sluice.security.Security;
import io.sluice.security.quota.QuotaRules;
import io.sluice.security.quota.QuotaSettings;
import io.sluice.security.quota.Quotas;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.OwnThread;
import io.sluice.testing.node.OpenSecurity;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A node without a cluster: partitions in memory, metadata by hand. */
public class FakeNode implements Node {
    /** A call of another broker, for the test to answer. */
    public record Call(int from, String relay, byte[] request, Consumer<RemoteCalls.Result> reply) {}

    public final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();

    public static final int ID = 1;

    public volatile FakeImage image = new FakeImage();
    public final Map<String, PartitionHandle> leaders = new ConcurrentHashMap<>();
    public final Map<String, PartitionHandle> followers = new ConcurrentHashMap<>();
    public final Map<String, Leadership> leaderships = new ConcurrentHashMap<>();

    /** Somebody waits for a leader. */
    public final CountDownLatch leaderSought = new CountDownLatch(1);

    /** What waits for a leader waits for it. */
    public volatile CompletableFuture<Void> leaderKnown = CompletableFuture.completedFuture(null);

    /** Sizes of the partitions' files, by {@code topicId-partition}. */
    public final Map<String, Long> stored = new ConcurrentHashMap<>();

    /** Change it before the listener starts. */
    public BrokerSettings settings = BrokerSettings.defaults();

    /** None unless the test gives one. */
    public Controller controller;

    /** None unless the test gives some. */
    public GroupCoordinators groups;

    /** What other brokers' replicas fetch from. */
    public volatile ReplicaSource replicas = ReplicaSource.NONE;

    public volatile LinkKeys linkKeys = LinkKeys.NONE;

    /** Registered brokers that are gone. */
    public final Set<Integer> absent = ConcurrentHashMap.newKeySet();

    /** What is known of replicas that have everything. */
    public final Map<String, List<Integer>> inSync = new ConcurrentHashMap<>();

    /** What becomes of an election. */
    public volatile ErrorCode election = ErrorCode.NONE;

    /** How far the metadata's replicas are. */
    public volatile Quorum quorum = Quorum.failed(ErrorCode.LEADER_NOT_AVAILABLE);

    public volatile boolean ready = true;

    public volatile InternalTopics internalTopics = InternalTopics.with(List.of(ShareGroups.TOPIC));

    public FakeNode() {
        image.brokers.put(ID, new BrokerInfo(ID, "127.0.0.1", 9092, null, 1));
    }

    /** Adds a topic to the metadata; its partitions have no leader yet. */
    public TopicInfo topic(String name, int partitions) {
        List<PartitionInfo> infos = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            infos.add(new PartitionInfo(i, 0, List.of(ID)));
        }
        TopicInfo topic = new TopicInfo(UUID.randomUUID(), name, name.startsWith("__"), infos, Map.of());
        image.topics.put(name, topic);
        return topic;
    }

    /** As the controller does it: a new image, and nobody leads its partitions any more. */
    public void deleteTopic(String name) {
        FakeImage next = new FakeImage();
        next.topics.putAll(image.topics);
        next.brokers.putAll(image.brokers);
        TopicInfo topic = next.topics.remove(name);
        image = next;
        leaders.keySet().removeIf(key -> key.startsWith(topic.id().toString()));
    }

    public void lead(PartitionHandle handle) {
        String key = handle.partition().topicId() + "-" + handle.partition().partition();
        leaders.put(key, handle);
        leaderships.put(key, new Leadership(ID, handle.leaderEpoch()));
    }

    /** Another broker leads from now on, and this one follows. */
    public void follow(PartitionHandle handle, int leader) {
        String key = handle.partition().topicId() + "-" + handle.partition().partition();
        leaders.remove(key);
        followers.put(key, handle);
        leaderships.put(key, new Leadership(leader, handle.leaderEpoch()));
    }

    /** Null unless a test needs them. */
    public volatile TransactionCoordinators transactions;

    @Override
    public Executor coldReads() {
        return OwnThread::start;
    }

    @Override
    public TransactionCoordinators transactions() {
        return transactions;
    }

    @Override
    public int id() {
        return ID;
    }

    @Override
    public BrokerSettings settings() {
        return settings;
    }

    @Override
    public FakeImage metadata() {
        return image;
    }

    @Override
    public PartitionHandle leader(UUID topicId, int partition) {
        return leaders.get(topicId + "-" + partition);
    }

    @Override
    public PartitionHandle follower(UUID topicId, int partition) {
        return followers.get(topicId + "-" + partition);
    }

    @Override
    public OptionalLong storedBytes(String topic, UUID topicId, int partition) {
        Long bytes = stored.get(topicId + "-" + partition);
        return bytes == null ? OptionalLong.empty() : OptionalLong.of(bytes);
    }

    @Override
    public Leadership leadership(UUID topicId, int partition) {
        return leaderships.getOrDefault(topicId + "-" + partition, Leadership.NONE);
    }

    @Override
    public CompletionStage<Void> leaderKnown(UUID topicId, int partition) {
        leaderSought.countDown();
        return leaderKnown;
    }

    @Override
    public Controller controller() {
        return Objects.requireNonNull(controller, "the test has given no controller");
    }

    @Override
    public ReplicaSource replicas() {
        return replicas;
    }

    @Override
    public LinkKeys linkKeys() {
        return linkKeys;
    }

    @Override
    public GroupCoordinators groups() {
        return Objects.requireNonNull(groups, "the test has given no groups");
    }

    @Override
    public Optional<DiskSpace> disk() {
        return Optional.empty();
    }

    @Override
    public int controllerId() {
        return ID;
    }

    @Override
    public Set<Integer> liveBrokers() {
        Set<Integer> live = new TreeSet<>(image.brokers.keySet());
        live.removeAll(absent);
        return live;
    }

    @Override
    public List<Integer> inSync(UUID topicId, int partition) {
        return inSync.get(topicId + "-" + partition);
    }

    @Override
    public CompletionStage<ErrorCode> electPreferred(UUID topicId, int partition, int timeoutMs) {
        return CompletableFuture.completedFuture(election);
    }

    @Override
    public CompletionStage<Quorum> quorum(int timeoutMs) {
        return CompletableFuture.completedFuture(quorum);
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public GroupAccess groupAccess() {
        return GroupAccess.NONE;
    }

    @Override
    public TransactionAccess transactionAccess() {
        return TransactionAccess.NONE;
    }

    @Override
    public void serveCall(int from, String relay, byte[] request, Consumer<RemoteCalls.Result> reply) {
        calls.add(new Call(from, relay, request, reply));
    }

    @Override
    public MarkerWriter markers() {
        return (marker, reply) -> reply.accept(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public Backlogs backlogs() {
        return Backlogs.OF_NOTHING;
    }

    @Override
    public Subscriptions subscriptions() {
        return SubscriptionEngine.ofNothing();
    }

    @Override
    public MetadataLevels levels() {
        return MetadataLevels.KNOWN;
    }

    @Override
    public Security security() {
        return OpenSecurity.create();
    }

    @Override
    public Quotas quotas() {
        return new Quotas(() -> QuotaRules.EMPTY, QuotaSettings.of(settings), () -> 0, new SimpleMeterRegistry());
    }

    @Override
    public TlsSource tls(String listener) {
        throw new IllegalArgumentException("this node has no TLS listener " + listener);
    }

    @Override
    public <T> Stream<T> services(Class<T> type) {
        return Stream.empty();
    }

    @Override
    public InternalTopics internalTopics() {
        return internalTopics;
    }

    @Override
    public boolean servesHttps(int broker) {
        return false;
    }

    @Override
    public Exposure exposure() {
        return Exposure.NONE;
    }

    @Override
    public Optional<InetSocketAddress> httpAddress() {
        return Optional.empty();
    }

    @Override
    public Map<Integer, InetSocketAddress> httpAddresses() {
        return Map.of();
    }

    @Override
    public Map<Integer, InetSocketAddress> lastHttpAddresses() {
        return Map.of();
    }

    @Override
    public RecordProducer producer() {
        throw new IllegalStateException("this node has no producer");
    }
}
