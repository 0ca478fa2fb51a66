/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import io.sluice.bench.measure.Options;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * Measures the pauses of tasks with {@code group.protocol=streams}. Two instances run 12 tasks with a store each. In each round, a third joins and
 * then the oldest leaves. A pause depends on when the heartbeats fall, so several applications do this at random times.
 *
 * <p>Options: {@code bootstrap topic label state [seconds applications rounds]}.
 */
public final class TaskRebalances implements Callable<Void> {
    private static final int RECORDS_PER_SECOND = 240;
    private static final int RECORD_BYTES = 100;
    private static final int HEARTBEAT_SECONDS = 5;
    private static final String STORE = "last";

    private final Options options;
    private final String application;
    private final Random random;
    private final Pauses pauses;
    private final Deque<KafkaStreams> instances = new ArrayDeque<>();
    private int started;

    private TaskRebalances(Options options, int number) {
        this.options = options;
        application = "application-" + number;
        random = new Random(number);
        pauses = new Pauses(options.text("label"));
    }

    public static void main(String[] args) throws InterruptedException, ExecutionException {
        Options options = new Options(args);
        int records = RECORDS_PER_SECOND * (int) TimeUnit.HOURS.toSeconds(1);
        PacedSender sender = new PacedSender(
                options.text("bootstrap"),
                options.text("topic"),
                Pauses.PARTITIONS,
                records,
                RECORDS_PER_SECOND,
                RECORD_BYTES,
                Map.of("linger.ms", 20));
        Rebalances.startDaemon(sender::run);
        List<TaskRebalances> applications = new ArrayList<>();
        for (int number = 0; number < options.number("applications", 4); number++) {
            applications.add(new TaskRebalances(options, number));
        }
        var threads = Executors.newCachedThreadPool();
        List<Future<Void>> runs = threads.invokeAll(applications);
        threads.shutdown();
        for (Future<Void> run : runs) {
            run.get();
        }
    }

    @Override
    public Void call() throws InterruptedException {
        try {
            join();
            join();
            TimeUnit.SECONDS.sleep(5L * HEARTBEAT_SECONDS);
            phase("steady", () -> {});
            for (int round = 0; round < options.number("rounds", 4); round++) {
                phase("join", this::join);
                phase("leave", this::leave);
            }
            return null;
        } finally {
            instances.forEach(KafkaStreams::close);
        }
    }

    private void phase(String name, Runnable change) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(HEARTBEAT_SECONDS * 1000));
        pauses.phase("tasks-" + name, options.number("seconds", 12), change);
    }

    private void join() {
        String instance = application + "-" + started++;
        StreamsBuilder builder = new StreamsBuilder();
        builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(STORE), Serdes.String(), Serdes.String())
                        .withCachingEnabled());
        builder.stream(options.text("topic"), Consumed.with(Serdes.String(), Serdes.String()))
                .process(() -> new Task(instance), STORE);
        KafkaStreams streams = new KafkaStreams(
                builder.build(),
                new StreamsConfig(Map.of(
                        "bootstrap.servers",
                        options.text("bootstrap"),
                        "application.id",
                        application,
                        "group.protocol",
                        "streams",
                        "state.dir",
                        options.text("state") + "/" + instance)));
        instances.add(streams);
        streams.start();
    }

    private void leave() {
        instances.remove().close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
    }

    private final class Task extends ContextualProcessor<String, String, Void, Void> {
        private final String instance;

        Task(String instance) {
            this.instance = instance;
        }

        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, String> store = context().getStateStore(STORE);
            store.put("key", record.key());
            pauses.read(instance, context().taskId().partition());
        }

        @Override
        public void close() {
            pauses.revoked(context().taskId().partition());
        }
    }
}
