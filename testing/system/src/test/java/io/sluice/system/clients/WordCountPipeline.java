/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Runs {@code examples/streams}, and compares its output with a batch count of its input topic. */
final class WordCountPipeline implements Pipeline, AutoCloseable {
    private static final String LINES = "lines";
    private static final String DICTIONARY = "dictionary";
    private static final String TOTALS = "word-counts";
    private static final String PER_MINUTE = "word-counts-per-minute";
    private static final int PARTITIONS = 2;
    private static final int WORDS_PER_LINE = 4;
    private static final int EVENT_TIME_SPREAD_MS = 300_000;
    private static final List<String> WORDS = List.of("the", "gate", "opens", "and", "water", "flows", "down", "hill");
    private static final Map<String, String> KINDS =
            Map.of("gate", "noun", "water", "noun", "opens", "verb", "flows", "verb");

    private final Random random = new Random(1);
    private final String prefix;
    private final String applicationId;
    private final Reference reference;
    private final KafkaProducer<String, String> producer;
    private final Daemon application;
    private int linesSent;

    WordCountPipeline(String protocol, String bootstrap, Reference reference, Path folder) throws Exception {
        this.prefix = protocol + ".";
        this.applicationId = "word-count-" + protocol;
        this.reference = reference;
        List.of(LINES, DICTIONARY, TOTALS, PER_MINUTE)
                .forEach(topic -> reference.createTopic(prefix + topic, PARTITIONS));
        producer = reference.producer(Map.of());
        for (var entry : KINDS.entrySet()) {
            producer.send(new ProducerRecord<>(prefix + DICTIONARY, entry.getKey(), entry.getValue()))
                    .get();
        }
        Map<String, String> changes = new HashMap<>();
        changes.put("bootstrap.servers", bootstrap);
        changes.put("application.id", applicationId);
        changes.put("group.protocol", protocol);
        changes.put("state.dir", folder.resolve("state").toString());
        // Without a cache, every step of every count is written.
        changes.put("statestore.cache.max.bytes", "0");
        if (protocol.equals("classic")) {
            // A static member does not wait for the session of its predecessor.
            changes.put("group.instance.id", "word-count");
        }
        // Transactions are long enough for a kill to hit them, and survive a busy machine.
        changes.put("commit.interval.ms", "500");
        changes.put("transaction.timeout.ms", "120000");
        String settings = Examples.settings("streams/word-count.properties", folder, changes);
        // RocksDB unpacks its library into the temporary folder, and a killed process leaves it there.
        application = new Daemon(
                applicationId,
                Command.java("kafka-streams-4.3.1", "-Djava.io.tmpdir=" + folder, "WordCount", settings, prefix));
    }

    String applicationId() {
        return applicationId;
    }

    @Override
    public String outputTopic() {
        return prefix + PER_MINUTE;
    }

    @Override
    public void feed() {
        String line = random.ints(WORDS_PER_LINE, 0, WORDS.size())
                .mapToObj(WORDS::get)
                .collect(Collectors.joining(" "));
        long time = InstantSource.system().millis() - random.nextInt(EVENT_TIME_SPREAD_MS);
        var unused = producer.send(new ProducerRecord<>(prefix + LINES, linesSent++ % PARTITIONS, time, null, line));
    }

    @Override
    public void kill() {
        application.kill();
        application.start();
    }

    @Override
    public void assertRunning() throws IOException {
        application.assertAlive();
    }

    @Override
    public void assertOutputMatchesInput() {
        Map<String, Integer> totals = new TreeMap<>();
        Map<String, List<String>> steps = new TreeMap<>();
        for (ReadRecord line : reference.readAll(prefix + LINES, PARTITIONS, linesSent)) {
            Instant minute = Instant.ofEpochMilli(line.timestampMs()).truncatedTo(ChronoUnit.MINUTES);
            for (String word : line.value().split(" ", -1)) {
                totals.merge(word, 1, Integer::sum);
                List<String> counts = steps.computeIfAbsent(word + "@" + minute, key -> new ArrayList<>());
                counts.add(Integer.toString(counts.size() + 1));
            }
        }
        assertThat(valuesByKey(prefix + PER_MINUTE))
                .as("each window counts 1, 2, 3, ...")
                .containsExactlyInAnyOrderEntriesOf(steps);
        Map<String, List<String>> joined = valuesByKey(prefix + TOTALS);
        assertThat(joined).containsOnlyKeys(totals.keySet());
        totals.forEach((word, count) -> assertThat(joined.get(word))
                .as(word)
                .last()
                .isEqualTo(count + (KINDS.containsKey(word) ? " (" + KINDS.get(word) + ")" : "")));
    }

    private Map<String, List<String>> valuesByKey(String topic) {
        return reference.records(topic, READ_COMMITTED).stream()
                .collect(Collectors.groupingBy(
                        ReadRecord::key, Collectors.mapping(ReadRecord::value, Collectors.toList())));
    }

    @Override
    public void close() {
        application.close();
        producer.close(Duration.ZERO);
    }
}
