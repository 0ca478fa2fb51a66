/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.testing;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.NodeOptions;
import io.sluice.cluster.SluiceNode;
import io.sluice.cluster.config.Listener;
import io.sluice.cluster.node.NodeStart;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.replica.ReplicaFetcher;
import io.sluice.kafka.server.KafkaListener;
import io.sluice.kafka.server.ListenerOptions;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.node.Nodes;
import io.sluice.testing.node.Readiness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;

/** One or several whole nodes with their listeners, in this JVM. Each can be stopped and started again. */
public final class Cluster implements AutoCloseable {
    /** A small machine would get one, and no test would pass work between two. */
    static final int EVENT_LOOPS = 2;

    /** One node. */
    public final class Member {
        private final int id;
        private SluiceNode node;
        private KafkaListener listener;
        private SimpleMeterRegistry meters;
        private boolean hasOwnListeners;

        private Member(int id) {
            this.id = id;
        }

        public int id() {
            return id;
        }

        public SluiceNode node() {
            return node;
        }

        /** {@code HOST:PORT} for clients. */
        public String bootstrap() {
            return "127.0.0.1:" + port();
        }

        public int port() {
            return listener.address().getPort();
        }

        public RawClient client() throws IOException {
            return new RawClient(listener.address());
        }

        public KafkaListener listener() {
            return listener;
        }

        public MeterRegistry meters() {
            return meters;
        }

        /** The value of a counter or gauge. */
        public double metric(String name) {
            return meters.get(name).meter().measure().iterator().next().getValue();
        }

        /** @return completes when it serves */
        private CompletableFuture<Void> launch() throws IOException {
            Map<String, String> own = settings.apply(id);
            hasOwnListeners = own.containsKey("listeners");
            NodeOptions options = Nodes.options(
                    members.size() == 1 ? folder : folder.resolve("node-" + id),
                    members.size() == 1 ? own : NodeSettings.ofMember(id, ports, own));
            meters = new SimpleMeterRegistry();
            node = NodeStart.open(nodeOptions.apply(options.withReplicaFetches(
                            ReplicaFetcher.factory(ReplicaFetchLimits.of(options.settings()), meters))
                    .withMetrics(meters)));
            listen(0);
            SluiceNode.Address address = new SluiceNode.Address("127.0.0.1", port());
            return node.enter(address, address).toCompletableFuture();
        }

        private void listen(int port) throws IOException {
            ListenerOptions options = hasOwnListeners
                    ? ListenerOptions.of(node.settings(), meters)
                    : ListenerOptions.of(node.settings(), new Listener("PLAINTEXT", "127.0.0.1", port), meters);
            listener = KafkaListener.start(node, listenerOptions.apply(options.withEventLoops(EVENT_LOOPS)));
        }

        /** Starts it again, and waits only until it serves. */
        public void start() throws Exception {
            Nodes.await(launch());
        }

        /** Closes all connections of clients and replicas, and listens again on the same port. */
        public void restartListener() throws Exception {
            int port = port();
            listener.close();
            listen(port);
        }

        /** Clients are cut off at once, then the node leaves. */
        public void stop() {
            listener.close();
            Nodes.stop(List.of(node));
            node = null;
        }
    }

    private final Path folder;
    private final IntFunction<Map<String, String>> settings;
    private final List<Member> members;
    private final List<Integer> ports;
    private UnaryOperator<NodeOptions> nodeOptions = UnaryOperator.identity();
    private UnaryOperator<ListenerOptions> listenerOptions = UnaryOperator.identity();

    /**
     * A cluster that does not run yet.
     *
     * @param folder the data of a single node, or a folder for each of several
     * @param settings of each node by its number, from 1 on
     */
    public Cluster(Path folder, int size, IntFunction<Map<String, String>> settings) {
        this.folder = folder;
        this.settings = settings;
        this.members = IntStream.rangeClosed(1, size).mapToObj(Member::new).toList();
        this.ports = size == 1 ? List.of() : ReservedPorts.next(size);
    }

    /** A cluster that is {@linkplain Readiness#awaitCluster ready}. */
    public static Cluster start(Path folder, int size, IntFunction<Map<String, String>> settings) throws IOException {
        return new Cluster(folder, size, settings).start();
    }

    public Cluster withNodes(UnaryOperator<NodeOptions> change) {
        nodeOptions = change;
        return this;
    }

    public Cluster withListeners(UnaryOperator<ListenerOptions> change) {
        listenerOptions = change;
        return this;
    }

    public Cluster start() throws IOException {
        return start(members.size(), Readiness::awaitCluster);
    }

    /** Starts the first nodes, and leaves it to the test to create or use the internal topics. */
    public Cluster startWithoutInternalTopics(int first) throws IOException {
        return start(first, Readiness::awaitMembers);
    }

    private Cluster start(int first, Consumer<List<SluiceNode>> awaitReady) throws IOException {
        try {
            List<CompletableFuture<Void>> starting = new ArrayList<>();
            for (Member member : members.subList(0, first)) {
                starting.add(member.launch());
            }
            Nodes.awaitAll(starting);
            awaitReady.accept(nodes());
            return this;
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /** The nodes that run. */
    public List<SluiceNode> nodes() {
        return members.stream().map(Member::node).filter(Objects::nonNull).toList();
    }

    public List<Member> members() {
        return members;
    }

    public Member member(int id) {
        return members.get(id - 1);
    }

    /** {@code bootstrap.servers} of the nodes that run. */
    public String bootstrap() {
        return members.stream()
                .filter(member -> member.node != null)
                .map(Member::bootstrap)
                .collect(Collectors.joining(","));
    }

    public Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrap()));
    }

    /** Makes a topic, and waits until it is {@linkplain Readiness ready}. */
    public TopicDescription topic(String name, int partitions, int replicas) throws Exception {
        create(new NewTopic(name, partitions, (short) replicas));
        return describe(name);
    }

    /** The same without the description, for which the client may have no right. */
    public void create(NewTopic topic) throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(topic)).all().get();
        }
        Readiness.awaitTopic(nodes(), topic.name());
    }

    public TopicDescription describe(String topic) throws Exception {
        try (Admin admin = admin()) {
            return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
        }
    }

    /** Any member but these. */
    public Member otherThan(Integer... ids) {
        Set<Integer> not = Set.of(ids);
        return members.stream()
                .filter(member -> member.node != null && !not.contains(member.id))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        members.stream()
                .filter(member -> member.node != null && member.listener != null)
                .forEach(member -> member.listener.close());
        Nodes.stop(nodes());
    }
}
