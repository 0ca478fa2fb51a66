/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.Settings;
import io.sluice.sql.Settings.Setting;
import io.sluice.sql.broker.Names;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.evaluation.CountedProblems;
import io.sluice.sql.input.Job;
import io.sluice.sql.input.MergedInput;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Windowing;
import io.sluice.sql.state.CacheShares;
import io.sluice.sql.state.StateFolder;
import io.sluice.sql.state.StoreOptions;
import io.sluice.sql.topology.Environment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Metric;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/** One query in this process, from its start to its first failure. Thread-safe. */
final class Application {
    private static final int SESSION_TIMEOUT_MS = 10_000;

    /** As in ksqlDB, whose tutorials expect the totals after this time. */
    private static final long LIVE_CACHE_MS = 2_000;

    /** A row in a changelog has all its columns, and one of an aggregate its state too. */
    private static final int ROWS_PER_RECORD = 4;

    private final KafkaStreams streams;
    private final Path folder;
    private final Optional<MergedInput> input;
    private final QueryClients clients;
    private volatile RequestException failure;
    private volatile CacheShares.Share cache;

    private Application(
            Topology topology, Optional<MergedInput> input, Map<String, Object> settings, Resources resources) {
        this.input = input;
        clients = new QueryClients(input);
        if (topology.describe().subtopologies().stream()
                .flatMap(part -> part.nodes().stream())
                .anyMatch(node -> node instanceof TopologyDescription.Processor processor
                        && !processor.stores().isEmpty())) {
            resources.state().loadRocksDb();
        }
        folder = Path.of((String) settings.get(StreamsConfig.STATE_DIR_CONFIG), (String)
                settings.get(StreamsConfig.APPLICATION_ID_CONFIG));
        streams = new KafkaStreams(topology, new StreamsConfig(settings), clients);
        streams.setUncaughtExceptionHandler(cause -> {
            failure = RequestException.of(cause);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        try {
            streams.start();
        } catch (RuntimeException e) {
            // It would keep its clients, and the lock of its folder.
            close(Duration.ofMillis(SESSION_TIMEOUT_MS));
            throw e;
        }
    }

    /**
     * @param replicas of its internal topics
     * @param cached false if it must write every change
     */
    static Application persistent(
            PersistentQuery query,
            short replicas,
            boolean cached,
            boolean skipsDeleted,
            CountedProblems problems,
            Resources resources) {
        Settings chosen = query.plan().settings();
        String login = query.origin().login();
        Map<String, Object> settings =
                settings(login, query.job(), resources.state().queries(), resources);
        Job strict = resources.job(query.job(), login, query.plan(), false);
        Job job = skipsDeleted ? strict.skippingAtStart() : strict;
        int commitMs = chosen.get(Setting.COMMIT_INTERVAL_MS)
                .map(Integer::parseInt)
                .orElse((job.commitsEarly() || hasState(query.plan())) ? 1_000 : 100);
        settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, commitMs);
        settings.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, (int) replicas);
        if (!chosen.get(Setting.GUARANTEE).equals(Optional.of(StreamsConfig.AT_LEAST_ONCE))) {
            settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
            settings.put("producer.transaction.timeout.ms", commitMs + SESSION_TIMEOUT_MS);
        }
        // A process that comes back within the session takes its old place, with its state.
        settings.put(
                "main.consumer.group.instance.id",
                "node-" + resources.clients().connection().nodeId());
        Environment environment = new Environment(resources.formats(login), resources.limits(), problems, true, false);
        long cacheBytes = cached ? chosen.number(Setting.CACHE_BYTES).orElse(Long.MAX_VALUE) : 0;
        Execution.Parts parts = Execution.of(query.plan()).build(job, query.sink(), replicas, environment, problems);
        if (query.plan().sources().size() == 1 || parts.input().isPresent()) {
            // There is no other input to wait for.
            settings.put(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, StreamsConfig.MAX_TASK_IDLE_MS_DISABLED);
        }
        return withCache(query.plan(), cacheBytes, parts.topology(), parts.input(), settings, resources);
    }

    static MergedInput input(Job job, Optional<Short> replicas, CountedProblems problems) {
        String topic = Names.task(job.name());
        return job.clients().as(job.login(), job.name(), client -> {
            if (client.topic(topic).isEmpty()) {
                client.create(new NewTopic(topic, Optional.of(1), replicas));
            }
            return new MergedInput(job, problems);
        });
    }

    private static Application withCache(
            Plan plan,
            long wanted,
            Topology topology,
            Optional<MergedInput> input,
            Map<String, Object> settings,
            Resources resources) {
        CacheShares.Share cache = resources.caches().take(plan.hasStore() ? wanted : 0);
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, cache.bytes() / caches(plan));
        try {
            Application application = new Application(topology, input, settings, resources);
            application.cache = cache;
            return application;
        } catch (RuntimeException | LinkageError e) {
            cache.giveBack();
            throw e;
        }
    }

    /** Each join has one and an aggregate too, all of the same size. Sessions have a second. */
    private static long caches(Plan plan) {
        boolean hasSessions =
                plan.root().shape().window().filter(Windowing::isSession).isPresent();
        long joins =
                plan.root().all().stream().filter(Step.Join.class::isInstance).count();
        return Math.max(1, joins + (plan.has(Step.Aggregate.class::isInstance) ? (hasSessions ? 2 : 1) : 0));
    }

    /**
     * It has no changelog or transaction, and a cache only if its settings ask for one.
     *
     * @param counted is run for each row
     */
    static Application live(
            LiveQuery query,
            String login,
            String job,
            Runnable counted,
            CountedProblems problems,
            Resources resources) {
        Map<String, Object> settings = settings(login, job, resources.state().temporary(), resources);
        settings.put("producer.linger.ms", 2);
        // It is alone in its group, and ends if it is expelled.
        settings.put("consumer.session.timeout.ms", 6 * SESSION_TIMEOUT_MS);
        settings.put(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, StreamsConfig.MAX_TASK_IDLE_MS_DISABLED);
        Environment environment = new Environment(resources.formats(login), resources.limits(), problems, false, false);
        Optional<MergedInput> input =
                query.plan().map(plan -> input(resources.job(job, login, plan, true), Optional.empty(), problems));
        Topology topology = query.topology().build(Names.rows(job), input, environment, counted);
        if (query.plan().isEmpty()) {
            // PRINT learns of new partitions only from the consumer's metadata.
            settings.put("main.consumer.metadata.max.age.ms", SESSION_TIMEOUT_MS);
            return new Application(topology, input, settings, resources);
        }
        Settings chosen = query.plan().get().settings();
        long cacheBytes = chosen.number(Setting.CACHE_BYTES).orElse(0L);
        if (cacheBytes > 0) {
            settings.put(
                    StreamsConfig.COMMIT_INTERVAL_MS_CONFIG,
                    chosen.number(Setting.COMMIT_INTERVAL_MS).orElse(LIVE_CACHE_MS));
        }
        return withCache(query.plan().get(), cacheBytes, topology, input, settings, resources);
    }

    private static Map<String, Object> settings(String login, String job, Path folder, Resources resources) {
        Map<String, Object> settings = resources.clients().connection().ofJob(login, job);
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, Names.application(job));
        settings.put(StreamsConfig.CLIENT_ID_CONFIG, "sluice-sql-" + job);
        settings.put(StreamsConfig.STATE_DIR_CONFIG, folder.toString());
        settings.put(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG, StoreOptions.class);
        settings.put(StoreOptions.FOLDER, resources.state());
        settings.put(StreamsConfig.LOG_SUMMARY_INTERVAL_MS_CONFIG, 3_600_000);
        int recordBytes = recordBytes(resources.limits());
        settings.put("topic.max.message.bytes", recordBytes);
        settings.put("topic.message.timestamp.after.max.ms", Long.MAX_VALUE);
        settings.put("producer.max.request.size", recordBytes);
        // A producer never gives its buffers back, and the default of 32 MiB would let 16 queries fill the heap.
        settings.put("producer.buffer.memory", recordBytes);
        settings.put("producer.batch.size", 32 << 10);
        settings.put("consumer.fetch.max.bytes", 4 << 20);
        settings.put("consumer.session.timeout.ms", SESSION_TIMEOUT_MS);
        settings.put("main.consumer.isolation.level", "read_committed");
        return settings;
    }

    static int recordBytes(Limits limits) {
        return (int) Math.min(Integer.MAX_VALUE, ROWS_PER_RECORD * Math.max(1L << 20, limits.getLong(Limit.ROW_BYTES)));
    }

    static boolean hasState(Plan plan) {
        return plan.root().all().stream()
                .anyMatch(step -> step.shape().isTable() || step instanceof Step.Join || step instanceof Step.Over);
    }

    Optional<RequestException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Why it does not advance, although it has not failed. */
    Optional<String> stall() {
        return clients.aborts().or(() -> input.flatMap(MergedInput::stall));
    }

    boolean isRunning() {
        return streams.state() == KafkaStreams.State.RUNNING;
    }

    /** Records a second, over the last minute at most. */
    double rate() {
        if (input.isPresent()) {
            return input.get().rate();
        }
        return streams.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("records-consumed-rate")
                        && !metric.metricName().tags().containsKey("topic")
                        && !metric.metricName().tags().get("client-id").endsWith("restore-consumer"))
                .map(Metric::metricValue)
                .mapToDouble(value -> (double) value)
                .sum();
    }

    long stateBytes() {
        return StateFolder.bytes(folder);
    }

    /** Commits and leaves the group, so that others take over at once. A zero timeout only begins that. */
    void close(Duration timeout) {
        streams.close(CloseOptions.timeout(timeout).withGroupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
        Optional.ofNullable(cache).ifPresent(CacheShares.Share::giveBack);
    }

    Path folder() {
        return folder;
    }
}
