/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.Patience;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.awaitility.core.ConditionFactory;

/** A running instance of a Kafka Streams application. */
final class Instance implements AutoCloseable {
    private final KafkaStreams streams;
    private final AtomicLong restored = new AtomicLong();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    Instance(StreamsBuilder topology, Properties settings) {
        this(topology, settings, StreamThreadExceptionResponse.SHUTDOWN_CLIENT, Time.SYSTEM);
    }

    Instance(StreamsBuilder topology, Properties settings, StreamThreadExceptionResponse onFailure, Time time) {
        streams = new KafkaStreams(topology.build(settings), settings, time);
        streams.setUncaughtExceptionHandler(failure -> {
            failures.add(failure);
            return onFailure;
        });
        streams.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition changelog, String store, long from, long to) {}

            @Override
            public void onBatchRestored(TopicPartition changelog, String store, long offset, long records) {
                restored.addAndGet(records);
            }

            @Override
            public void onRestoreEnd(TopicPartition changelog, String store, long records) {}
        });
        streams.start();
    }

    /** Runs a {@link Counter} that a test can kill, and queries each line of its input. Arguments: topic, file of settings. */
    public static void main(String[] arguments) throws IOException {
        PrintStream answers = System.out;
        System.setOut(System.err);
        var settings = new Properties();
        try (var file = Files.newBufferedReader(Path.of(arguments[1]))) {
            settings.load(file);
        }
        var instance = new Instance(Counter.topology(arguments[0], word -> {}), settings);
        new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .map(instance::query)
                .forEach(answers::println);
        // As in most applications, a static member stays in its group.
        instance.streams.close();
    }

    /** Says where this instance would send a query for the word, and which count its own copy has. */
    String query(String word) {
        KeyQueryMetadata place = streams.queryMetadataForKey(Counter.STORE, word, new StringSerializer());
        if (place == null) {
            return "no active copy";
        }
        List<String> standbys =
                place.standbyHosts().stream().map(HostInfo::host).toList();
        return "active " + place.activeHost().host() + ", standby " + standbys + ", count " + counts().get(word);
    }

    /** The contents of the local stores, active and standby. It is empty while they cannot be read. */
    Map<String, Long> counts() {
        var store =
                StoreQueryParameters.fromNameAndType(Counter.STORE, QueryableStoreTypes.<String, Long>keyValueStore());
        try (var entries = streams.store(store.enableStaleStores()).all()) {
            Map<String, Long> counts = new TreeMap<>();
            entries.forEachRemaining(entry -> counts.put(entry.key, entry.value));
            return counts;
        } catch (InvalidStateStoreException rebalancing) {
            return Map.of();
        }
    }

    /** How many records active tasks had to read from their changelogs. */
    long restoredRecords() {
        return restored.get();
    }

    List<String> activeTasks() {
        return streams.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .map(task -> task.taskId().toString())
                .sorted()
                .toList();
    }

    void awaitTasks() {
        awaiting().until(() -> !activeTasks().isEmpty());
    }

    /** Begins a wait that ends at once if the instance fails. */
    ConditionFactory awaiting() {
        return await().failFast(() -> assertThat(failures).isEmpty());
    }

    /** Waits until the instance has stopped because of an error, and returns what its own threads have thrown. */
    List<Throwable> awaitError() {
        await().untilAsserted(() -> assertThat(streams.state()).isEqualTo(KafkaStreams.State.ERROR));
        return failures;
    }

    @Override
    public void close() {
        streams.close(CloseOptions.timeout(Patience.WITHIN)
                .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }
}
