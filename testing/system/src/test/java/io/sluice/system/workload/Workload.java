/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.checker.Event;
import io.sluice.system.checker.HistoryChecker;
import io.sluice.system.checker.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Producers (acks=all, idempotent; all but one so patient that no send may fail), readers of everything, and two groups that commit, on a topic
 * of their own. {@link #startTransactions} adds transactional clients. When all trouble has ended, {@link #finish} reads everything back and checks what was told.
 */
public final class Workload implements AutoCloseable {
    /** A processor that has fallen behind gets one small object from the store in each transaction. */
    private static final Duration DRAINED_WITHIN = Duration.ofMinutes(10);

    private static final int TROUBLE_SHOWN = 20;
    private static final int RECORDS_A_SECOND = Integer.getInteger("sluice.rate", 20);

    /** This value of {@link Options} leaves the choice to the cluster. */
    private static final int DEFAULT = -1;

    /** Groups, and how they share their partitions: one all at once, one little by little. */
    private static final Map<String, Class<?>> GROUPS =
            Map.of("g1", RangeAssignor.class, "g2", CooperativeStickyAssignor.class);

    /**
     * @param replication how many replicas the topic has
     * @param minInsync how many of them must have an acknowledged record
     * @param seed of all that clients do at random
     */
    public record Options(
            String bootstrap, String topic, int partitionCount, int replication, int minInsync, long seed) {
        List<String> topics() {
            return List.of(topic);
        }

        String outputTopic() {
            return topic + "-processed";
        }

        List<TopicPartition> partitions() {
            return partitionsOf(topic);
        }

        List<TopicPartition> partitionsOf(String name) {
            return IntStream.range(0, partitionCount)
                    .mapToObj(p -> new TopicPartition(name, p))
                    .toList();
        }
    }

    private final Options options;
    private final Recorder recorder = new Recorder();
    private final List<RecordingProducer> producers = new ArrayList<>();
    private final List<RecordingReader> readers = new ArrayList<>();
    private final List<RecordingMember> members = new ArrayList<>();
    private final List<TransactionalProducer> transactional = new ArrayList<>();
    private final List<Processor> processors = new ArrayList<>();
    private final List<SeekingReader> seekers = new ArrayList<>();
    private final List<SingleWriter> writers = new ArrayList<>();
    private final List<SteppingClient> others = new ArrayList<>();

    private Workload(Options options, boolean allPatient) {
        this.options = options;
        for (int i = 1; i <= 3; i++) {
            producers.add(new RecordingProducer(
                    "p" + i, options, recorder, allPatient || i > 1, RECORDS_A_SECOND, options.seed() * 31 + i));
        }
        readers.add(new RecordingReader("r1", IsolationLevel.READ_UNCOMMITTED, options, recorder));
        readers.add(new RecordingReader("r2", IsolationLevel.READ_COMMITTED, options, recorder));
        GROUPS.forEach((group, assignor) -> {
            for (int i = 1; i <= 2; i++) {
                members.add(new RecordingMember(
                        group + "m" + i, group, assignor, options, recorder, options.seed() * 37 + members.size()));
            }
        });
    }

    /** Makes the topic and starts all clients. */
    public static Workload start(Options options) throws InterruptedException, ExecutionException {
        return start(options, Map.of());
    }

    /** The same, with more settings of the topic. */
    public static Workload start(Options options, Map<String, String> settings)
            throws InterruptedException, ExecutionException {
        return start(options, settings, false);
    }

    /** Starts it without the impatient producer's limit of four seconds, which a starved machine exceeds. */
    public static Workload startPatient(Options options) throws InterruptedException, ExecutionException {
        return start(options, Map.of(), true);
    }

    private static Workload start(Options options, Map<String, String> settings, boolean allPatient)
            throws InterruptedException, ExecutionException {
        createTopic(options, options.topic(), settings);
        var workload = new Workload(options, allPatient);
        workload.clients().forEach(Client::start);
        return workload;
    }

    /** Starts these clients, transactions, and clients of every other protocol, on a topic with default settings. The nodes must serve MQTT. */
    public static Workload startAllProtocols(String bootstrap, List<Endpoints> nodes, long seed)
            throws InterruptedException, ExecutionException {
        var options = new Options(bootstrap, MqttWriter.TOPIC, 6, DEFAULT, DEFAULT, seed);
        Workload workload = start(options);
        workload.startTransactions();
        workload.startOtherProtocols(nodes);
        return workload;
    }

    private void startOtherProtocols(List<Endpoints> nodes) {
        writers.add(new HttpWriter(options, nodes, recorder));
        writers.add(new WebSocketWriter(options, nodes, recorder));
        writers.add(new MqttWriter(options, nodes, recorder));
        if (nodes.size() == 1) {
            writers.add(new LeaderAckWriter(options, nodes, recorder));
        }
        others.addAll(writers);
        others.add(new QueueWorker(options, nodes, recorder));
        others.add(new SchemaRegistrar(options, nodes, recorder));
        others.forEach(Client::start);
    }

    private static void createTopic(Options options, String name, Map<String, String> more)
            throws InterruptedException, ExecutionException {
        Map<String, String> settings = new HashMap<>(more);
        if (options.minInsync() != DEFAULT) {
            settings.put("min.insync.replicas", Integer.toString(options.minInsync()));
        }
        try (Admin admin = admin(options)) {
            var topic = new NewTopic(name, options.partitionCount(), (short) options.replication()).configs(settings);
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    private static Admin admin(Options options) {
        return Admin.create(Map.of("bootstrap.servers", options.bootstrap()));
    }

    /** Adds, for each transaction protocol, a producer that writes to the topic and a processor that reads from it. */
    public void startTransactions() throws InterruptedException, ExecutionException {
        createTopic(options, options.outputTopic(), Map.of());
        var seeds = new Random(options.seed());
        for (Protocol protocol : Protocol.values()) {
            transactional.add(
                    new TransactionalProducer("writer-" + protocol, protocol, options, recorder, seeds.nextLong()));
            processors.add(new Processor("processor-" + protocol, protocol, options, recorder, seeds.nextLong()));
        }
        transactional.forEach(Client::start);
        processors.forEach(Client::start);
    }

    /** Adds a reader of old records. */
    public void startSeeking() {
        var seeker = new SeekingReader("r3", readers.get(1), options, recorder);
        seekers.add(seeker);
        seeker.start();
    }

    /** Waits until all that is written by now has been uploaded, and the first records of every partition are in the store only. */
    public void awaitEvicted(Duration within) {
        try (Admin admin = admin(options)) {
            TieredOffsets.awaitEvicted(admin, options.partitions(), readers.get(0), within);
        }
    }

    /** The ids that the transactional producers use now. */
    public List<String> transactionalIds() {
        return transactional.stream()
                .map(TransactionalProducer::transactionalId)
                .toList();
    }

    /** Waits until all transactions that are open now have ended in all partitions, and returns how long that took. */
    public Duration awaitStable() {
        long began = recorder.now();
        try (Admin admin = admin(options)) {
            StableOffsets.awaitCaughtUp(admin, List.of(options.topic(), options.outputTopic(), "__consumer_offsets"));
            return Duration.ofNanos(recorder.now() - began);
        }
    }

    /** The consumer groups. */
    public List<String> groups() {
        return Stream.concat(GROUPS.keySet().stream(), processors.stream().map(processor -> Processor.GROUP))
                .distinct()
                .sorted()
                .toList();
    }

    /** From now on, a consumer may find a wrong CRC. It then reads again from its position. */
    public void allowWrongCrcs() {
        recorder.allowWrongCrcs();
    }

    /** How often a consumer has found one. */
    public long wrongCrcs() {
        return recorder.wrongCrcs();
    }

    /** Notes trouble in the history. */
    public void note(String trouble) {
        recorder.add(new Event.Trouble(recorder.now(), trouble));
    }

    /** Waits until every partition has acknowledged something new: it is there again. */
    public void awaitProgress(Duration within) {
        Map<TopicPartition, Long> before = new HashMap<>();
        options.partitions().forEach(partition -> before.put(partition, recorder.acknowledgedIn(partition)));
        await("every partition acknowledges")
                .atMost(within)
                .pollInterval(Duration.ofMillis(20))
                .failFast(this::assertNoErrors)
                .untilAsserted(() -> {
                    before.forEach((partition, count) -> assertThat(recorder.acknowledgedIn(partition))
                            .as("acknowledged in %s", partition)
                            .isGreaterThan(count));
                });
    }

    /** Waits until every partition has acknowledged a record that is sent from now on, and all readers have read it. Returns how long that took. */
    public Duration awaitWrittenAndRead(Duration within) {
        long began = recorder.now();
        Map<TopicPartition, Recorder.Written> written = new ConcurrentHashMap<>();
        await("every partition is written and read")
                .atMost(within)
                .pollInterval(Duration.ofMillis(20))
                .failFast(this::assertNoErrors)
                .untilAsserted(() -> {
                    for (TopicPartition partition : options.partitions()) {
                        recorder.writtenAfter(partition, began)
                                .ifPresent(record -> written.putIfAbsent(partition, record));
                    }
                    assertThat(written.keySet()).as("written").containsAll(options.partitions());
                    for (RecordingReader reader : readers) {
                        written.forEach((partition, record) -> assertThat(reader.position(partition))
                                .as("position of %s in %s", reader, partition)
                                .isGreaterThan(record.offset()));
                    }
                });
        return Duration.ofNanos(recorder.now() - began);
    }

    /** Waits until every group has committed something new. */
    public void awaitCommits(Duration within) {
        awaitCommitsOf(groups(), within);
    }

    /** Waits until every transactional producer has committed another transaction. */
    public void awaitTransactions(Duration within) {
        awaitCommitsOf(transactional.stream().map(Client::toString).toList(), within);
    }

    /** Waits until every partition, group, transactional producer and client of another protocol has got a new acknowledgement. */
    public void awaitAllClients(Duration within) {
        Stream<String> names =
                Stream.concat(transactional.stream(), others.stream()).map(Client::toString);
        awaitCommitsOf(Stream.concat(names, groups().stream()).toList(), within);
        awaitProgress(within);
    }

    private void awaitCommitsOf(List<String> names, Duration within) {
        Map<String, Long> before = names.stream().collect(Collectors.toMap(name -> name, recorder::commits));
        await(names + " commit")
                .atMost(within)
                .failFast(this::assertNoErrors)
                .untilAsserted(() -> before.forEach((name, count) -> assertThat(recorder.commits(name))
                        .as(() -> "commits of " + name + "; " + recentTrouble(name) + stacksOf(name))
                        .isGreaterThan(count)));
    }

    /** Of the client's own thread, and of those of its Kafka clients. */
    private static String stacksOf(String name) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().contains(name))
                .map(thread -> Arrays.stream(thread.getValue())
                        .map(StackTraceElement::toString)
                        .collect(Collectors.joining(
                                "\n    ", "\n" + thread.getKey().getName() + "\n    ", "")))
                .collect(Collectors.joining());
    }

    private String recentTrouble(String name) {
        List<String> trouble = recorder.history().events().stream()
                .filter(event ->
                        event instanceof Event.Trouble && event.toString().contains(name))
                .map(event -> Event.seconds(event.at()) + " " + event)
                .toList();
        return String.join("\n", trouble.subList(Math.max(0, trouble.size() - TROUBLE_SHOWN), trouble.size()));
    }

    /** The longest time without an acknowledgement in any partition since this was asked last. */
    public Gap takeLongestGap() {
        return recorder.takeLongestGap();
    }

    /** Fails if a client was told something that it may not be told. */
    public void assertNoErrors() {
        assertThat(recorder.errors()).as("errors that no client may be shown").isEmpty();
    }

    /** Sends that failed so far, those of the impatient producer too. */
    public long failedSends() {
        return recorder.failedSends();
    }

    /** Lets everything come to rest, reads all of it back, and checks it. All nodes must run. */
    public Verdict finish() throws InterruptedException, ExecutionException {
        stop(transactional);
        stop(producers);
        stop(writers);
        assertNoErrors();
        Map<TopicPartition, Long> ends = readBack(options.topic());
        awaitReaders(ends);
        awaitGroups(ends);
        verifyOthers();
        stop(clients());
        if (!processors.isEmpty()) {
            awaitStable();
            readBack(options.outputTopic());
        }
        assertNoErrors();
        return HistoryChecker.check(recorder.history().events());
    }

    private void verifyOthers() {
        Set<String> values = recorder.history().events().stream()
                .filter(Event.ReadBack.class::isInstance)
                .flatMap(event -> ((Event.ReadBack) event).entries().stream())
                .map(Event.Entry::value)
                .collect(Collectors.toSet());
        others.forEach(client -> client.verify(values));
    }

    private static void stop(List<? extends Client> clients) throws InterruptedException {
        for (Client client : clients) {
            client.stop();
        }
    }

    /** Reads a topic up to its high watermarks. Returns the offset after the last visible record of each partition. */
    private Map<TopicPartition, Long> readBack(String topic) throws ExecutionException, InterruptedException {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                options.bootstrap(),
                "auto.offset.reset",
                "none",
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                50);
        try (Admin admin = admin(options);
                var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            Map<TopicPartition, Long> ends =
                    StableOffsets.ends(admin, options.partitionsOf(topic), IsolationLevel.READ_UNCOMMITTED);
            ends.replaceAll((partition, end) -> readBack(consumer, partition, end));
            return ends;
        }
    }

    private long readBack(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, long end) {
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0); // not to the beginning, which must not have moved
        var entries = new ArrayList<Event.Entry>();
        long deadline = System.nanoTime() + DRAINED_WITHIN.toNanos();
        while (consumer.position(partition) < end) {
            assertThat(System.nanoTime())
                    .as("read back %s up to %d, is at %d", partition, end, consumer.position(partition))
                    .isLessThan(deadline);
            entries.addAll(
                    Recorder.entries(consumer.poll(Duration.ofMillis(500)).records(partition)));
        }
        recorder.add(new Event.ReadBack(recorder.now(), partition.toString(), entries));
        return entries.isEmpty() ? 0 : entries.get(entries.size() - 1).offset() + 1;
    }

    private void awaitReaders(Map<TopicPartition, Long> ends) {
        await("readers reach the end").atMost(DRAINED_WITHIN).untilAsserted(() -> {
            for (RecordingReader reader : readers) {
                ends.forEach((partition, end) -> assertThat(reader.position(partition))
                        .as("position of %s in %s", reader, partition)
                        .isGreaterThanOrEqualTo(end));
            }
        });
    }

    private void awaitGroups(Map<TopicPartition, Long> ends) {
        try (Admin admin = admin(options)) {
            for (String group : groups()) {
                await("group " + group + " commits the end")
                        .atMost(DRAINED_WITHIN)
                        .ignoreExceptionsInstanceOf(ExecutionException.class)
                        .untilAsserted(() -> assertThat(committed(admin, group)).isEqualTo(ends));
            }
        }
    }

    private Map<TopicPartition, Long> committed(Admin admin, String group)
            throws ExecutionException, InterruptedException {
        long from = recorder.now();
        var offsets = admin.listConsumerGroupOffsets(group, new ListConsumerGroupOffsetsOptions().requireStable(true))
                .partitionsToOffsetAndMetadata()
                .get();
        long at = recorder.now();
        var committed = new HashMap<TopicPartition, Long>();
        offsets.forEach((partition, offset) -> {
            if (offset != null) {
                committed.put(partition, offset.offset());
                recorder.add(new Event.CommitRead(from, at, "admin", group, partition.toString(), offset.offset()));
            }
        });
        return committed;
    }

    private List<Client> clients() {
        return Stream.of(producers, transactional, readers, seekers, members, processors, others)
                .flatMap(List::stream)
                .map(Client.class::cast)
                .toList();
    }

    /** Ends all clients that still run, at once. */
    @Override
    public void close() {
        for (Client client : clients()) {
            client.abandon();
        }
    }
}
