/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;

/** An application that counts words, with its input and the result that it must have. */
final class Counter {
    static final String STORE = "counts";
    static final int PARTITIONS = 4;
    private static final int RECORDS_PER_PARTITION = 10;
    private static final int WORDS = 20;

    final String id;
    final String input;
    final String repartition;
    final String changelog;
    final Map<String, Long> expected = new TreeMap<>();

    private final Map<Integer, Long> ends = new TreeMap<>();
    private final Random random = new Random(1);
    private StreamsBroker broker;

    /** The input topic does not exist yet. */
    Counter(StreamsBroker broker, String id) {
        this.broker = broker;
        this.id = id;
        this.input = "words-of-" + id;
        this.repartition = id + "-words-repartition";
        this.changelog = id + "-counts-changelog";
    }

    /** Subtopology 0 reads the input, and subtopology 1 has the store. */
    static StreamsBuilder topology(String input, Consumer<String> onWord) {
        var builder = new StreamsBuilder();
        builder.<String, String>stream(input)
                .peek((key, word) -> onWord.accept(word))
                .groupBy((key, word) -> word, Grouped.as("words"))
                .count(Materialized.as(STORE));
        return builder;
    }

    Counter withInput() throws Exception {
        broker.createTopic(input, PARTITIONS);
        feed();
        return this;
    }

    void moveTo(StreamsBroker next) {
        broker = next;
    }

    /** Adds ten words to each partition. The timestamp of offset n is n seconds. */
    void feed() throws Exception {
        for (int i = 0; i < PARTITIONS * RECORDS_PER_PARTITION; i++) {
            addWord(i % PARTITIONS);
        }
    }

    void addWord(int partition) throws Exception {
        String word = "word" + random.nextInt(WORDS);
        long offset = ends.merge(partition, 1L, Long::sum) - 1;
        broker.write(new ProducerRecord<>(input, partition, offset * 1000, null, word));
        expected.merge(word, 1L, Long::sum);
    }

    Instance start(Map<String, String> changes) {
        return new Instance(topology(input, word -> {}), broker.settings(id, changes));
    }

    /** Starts an instance, waits for the right counts, and stops it. */
    void run(Map<String, String> changes) {
        try (Instance instance = start(changes)) {
            awaitCounts(instance);
        }
    }

    /** A lost offset makes the counts too high, and lost state makes them too low. */
    void awaitCounts(Instance instance) {
        instance.awaiting().untilAsserted(() -> {
            assertThat(broker.offsets(id, input)).isEqualTo(ends);
            assertThat(broker.offsets(id, repartition).values().stream()
                            .mapToLong(Long::longValue)
                            .sum())
                    .as("words that have reached the store")
                    .isEqualTo(ends.values().stream().mapToLong(Long::longValue).sum());
            assertThat(instance.counts()).isEqualTo(expected);
        });
    }
}
