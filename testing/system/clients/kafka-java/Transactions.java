/* SPDX-License-Identifier: Apache-2.0 */
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Transactions with kafka-clients, one step for each line of input. TransactionalClient.java describes the steps. */
class Transactions {
    private final String bootstrap;
    private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
    private KafkaConsumer<String, String> consumer;

    private Transactions(String bootstrap) {
        this.bootstrap = bootstrap;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        var client = new Transactions(args[0]);
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            try {
                System.out.println("ok " + client.step(line.split(" ")));
            } catch (KafkaException | ExecutionException e) {
                System.out.println("error " + e + ", caused by " + e.getCause());
            }
        }
    }

    private String step(String[] words) throws ExecutionException, InterruptedException {
        if (words[0].equals("read")) {
            return read(words[1], words[2], Integer.parseInt(words[3]));
        }
        KafkaProducer<String, String> producer = producers.get(words[1]);
        switch (words[0]) {
            case "init" -> init(words[1], words[2]);
            case "begin" -> producer.beginTransaction();
            case "send" -> producer.send(new ProducerRecord<>(words[2], Integer.valueOf(words[3]), null, words[4])).get();
            case "offset" -> producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(words[2], 0), new OffsetAndMetadata(Long.parseLong(words[3]))),
                    consumer.groupMetadata());
            case "commit" -> producer.commitTransaction();
            case "abort" -> producer.abortTransaction();
            default -> throw new IllegalArgumentException("unknown step " + words[0]);
        }
        return "";
    }

    private void init(String name, String transactionalId) {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "transactional.id", transactionalId);
        producers.put(name, new KafkaProducer<>(config, new StringSerializer(), new StringSerializer()));
        producers.get(name).initTransactions();
    }

    private String read(String topic, String group, int count) {
        if (consumer != null) {
            consumer.close();
        }
        Map<String, Object> config = Map.of(
                "bootstrap.servers", bootstrap, "group.id", group, "auto.offset.reset", "earliest",
                "enable.auto.commit", false, "isolation.level", "read_committed", "fetch.max.wait.ms", 100);
        consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        List<String> values = new ArrayList<>();
        while (values.size() < count) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
        }
        return String.join(" ", values);
    }
}
