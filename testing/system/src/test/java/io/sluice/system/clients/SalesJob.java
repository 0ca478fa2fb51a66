/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.testing.Checkout;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.core.ConditionFactory;

/** One job of docs/guides/flink-and-spark.md, started with the guide's commands, and a batch count of its input. */
final class SalesJob implements Pipeline, AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SALES = "sales";
    private static final List<String> ITEMS = List.of("apples", "pears", "plums", "figs", "dates");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final int MINUTE_LENGTH = "yyyy-MM-dd HH:mm".length();
    private static final int SALES_PER_FEED = 20;
    private static final int WATERMARK_DELAY_SECONDS = 5;

    private final Random random = new Random(Seed.get());
    private final String engine;
    private final String bootstrap;
    private final Reference reference;
    private final Path folder;
    private final List<String> guide = Files.readAllLines(Checkout.file("docs/guides/flink-and-spark.md"));
    private final KafkaProducer<String, String> producer;
    private final Daemon job;
    private LocalDateTime now = LocalDateTime.of(2026, 1, 5, 11, 0);
    private int sent = Files.readAllLines(Examples.file("sales.jsonl")).size();

    /** @param engine {@code flink} or {@code spark} */
    SalesJob(String engine, String bootstrap, Reference reference, Path folder) throws IOException {
        this.engine = engine;
        this.bootstrap = bootstrap;
        this.reference = reference;
        this.folder = folder;
        command("for topic").run("");
        command("./sluice produce").run("");
        command("mvn -q -f examples/" + engine).within(Duration.ofMinutes(20)).run("");
        producer = reference.producer(Map.of());
        job = new Daemon(engine, command("java -cp 'examples/" + engine));
    }

    private Command command(String start) {
        String line = guide.stream()
                .filter(one -> one.startsWith(start))
                .findFirst()
                .orElseThrow()
                .replace("127.0.0.1:9092", bootstrap)
                .replace("target/checkpoints", folder.toString())
                // The kill must reach the JVM, which then leaves its temporary files behind.
                .replace("java -cp", "exec java -XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + folder + " -cp");
        return Command.of("sh", "-ec", "cd \"$0\"; " + line, Checkout.file("").toString())
                .withEnvironment("SLUICE_BOOTSTRAP", bootstrap)
                .withEnvironment("SPARK_LOCAL_IP", "127.0.0.1");
    }

    void assertItPrintsWhatTheGuideShows() {
        awaiting("the first sum").until(() -> !results().isEmpty());
        assertThat(command("./sluice consume " + engine).run("")).contains(guide.get(guide.indexOf("```text") + 1));
    }

    ConditionFactory awaiting(String what) {
        return job.awaiting(what).pollInterval(Duration.ofMillis(400)).ignoreExceptionsMatching(Reference::isTemporary);
    }

    @Override
    public String outputTopic() {
        return engine + "-sums";
    }

    /** Several calls fall into one minute, so a restart needs the sums in the checkpoint. */
    @Override
    public void feed() {
        now = now.plusSeconds(7);
        for (int i = 0; i < SALES_PER_FEED; i++, sent++) {
            JsonNode sale = JSON.createObjectNode()
                    .put("item", ITEMS.get(random.nextInt(ITEMS.size())))
                    .put("quantity", 1 + random.nextInt(100))
                    .put("sold", TIME.format(now));
            var unused = producer.send(new ProducerRecord<>(SALES, sale.toString()));
        }
    }

    @Override
    public void kill() {
        job.kill();
        job.start();
    }

    @Override
    public void assertRunning() throws IOException {
        job.assertAlive();
    }

    /** Each minute that has ended has its sums exactly once. */
    @Override
    public void assertOutputMatchesInput() throws IOException {
        String open = TIME.format(now.minusSeconds(WATERMARK_DELAY_SECONDS)).substring(0, MINUTE_LENGTH);
        assertThat(results())
                .containsExactlyInAnyOrderElementsOf(batchSums().headMap(open).entrySet());
    }

    void assertNewestSumsMatchInput() throws IOException {
        Map<String, Long> newest = new TreeMap<>();
        results().forEach(sum -> newest.put(sum.getKey(), sum.getValue()));
        assertThat(newest).isEqualTo(batchSums());
    }

    /** The committed sums in their order, by minute and item. */
    List<Map.Entry<String, Long>> results() throws IOException {
        return quantities(reference.records(outputTopic(), READ_COMMITTED), "minute");
    }

    private SortedMap<String, Long> batchSums() throws IOException {
        SortedMap<String, Long> sums = new TreeMap<>();
        quantities(reference.readAll(SALES, 1, sent), "sold")
                .forEach(sale -> sums.merge(sale.getKey(), sale.getValue(), Long::sum));
        return sums;
    }

    private static List<Map.Entry<String, Long>> quantities(List<ReadRecord> records, String time) throws IOException {
        List<Map.Entry<String, Long>> quantities = new ArrayList<>();
        for (ReadRecord record : records) {
            JsonNode value = JSON.readTree(record.value());
            String minute = value.get(time).asText().substring(0, MINUTE_LENGTH);
            quantities.add(Map.entry(
                    minute + " " + value.get("item").asText(),
                    value.get("quantity").asLong()));
        }
        return quantities;
    }

    @Override
    public void close() {
        job.close();
        producer.close(Duration.ZERO);
    }
}
