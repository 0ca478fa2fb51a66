/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.hivemq.client.mqtt.MqttClient;
import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import io.sluice.client.Delivery;
import io.sluice.client.SluiceClient;
import io.sluice.deploy.testing.SluiceBroker;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Workers of every kind. Each method is one life: it ends with a crash, an orderly stop or an idle second. The value of a job
 * says what it does to the first worker that gets it.
 */
final class QueueWorkers {
    static final String TOPIC = "mqtt";
    static final String GROUP = "mqtt:all/jobs/#";
    static final String PATH = "/v1/queues/" + URLEncoder.encode(GROUP, StandardCharsets.UTF_8);

    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Rest REST = new Rest();
    private static final String SCRIPT = """
        import { queue } from './sluice.mjs';
        const [url, group, topic, records] = process.argv.slice(2);
        const jobs = queue(url, { group, topic, window: { records: Number(records) } });
        const idle = setTimeout(() => jobs.close(), 1000);
        for await (const job of jobs) {
          idle.refresh();
          const fate = job.value.split(' ')[0];
          if (fate === 'POISON' || (fate === 'CRASH' && job.count === 1)) process.exit();
          if (fate === 'DELAY' && job.count === 1) await job.release({ delay: 50 });
          else await job.accept(console.log(job.value));
          if (fate === 'STOP') break;
        }
        clearTimeout(idle);
        """;

    enum Fate {
        DONE,
        DELAY,
        STOP,
        CRASH,
        POISON
    }

    final Set<String> done = ConcurrentHashMap.newKeySet();
    private final Path folder;

    QueueWorkers(Path folder) throws IOException {
        this.folder = folder;
        try (InputStream module = getClass().getResourceAsStream("/io/sluice/http/web/sluice.js")) {
            Files.copy(module, folder.resolve("sluice.mjs"));
        }
        Files.writeString(folder.resolve("worker.mjs"), SCRIPT);
    }

    /** Never returns {@link Fate#POISON}, which is a crash each time. */
    private Fate work(String job, int count) {
        Fate fate = Fate.valueOf(job.substring(0, job.indexOf(' ')));
        if (fate == Fate.POISON || (count == 1 && (fate == Fate.CRASH || fate == Fate.DELAY))) {
            return fate == Fate.DELAY ? fate : Fate.CRASH;
        }
        done.add(job);
        return fate == Fate.STOP ? fate : Fate.DONE;
    }

    void kafka(SluiceBroker broker, int window) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrap(),
                "group.id",
                GROUP,
                "share.acknowledgement.mode",
                "explicit",
                "max.poll.records",
                window);
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            for (var jobs = consumer.poll(IDLE); !jobs.isEmpty(); jobs = consumer.poll(IDLE)) {
                for (var job : jobs) {
                    Fate fate = work(job.value(), job.deliveryCount().orElseThrow());
                    if (fate != Fate.CRASH) {
                        consumer.acknowledge(
                                job, fate == Fate.DELAY ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                    }
                    if (fate == Fate.CRASH || fate == Fate.STOP) {
                        return;
                    }
                }
            }
        }
    }

    void java(SluiceBroker broker, int window) throws InterruptedException {
        BlockingQueue<Delivery> jobs = new LinkedBlockingQueue<>();
        CompletableFuture<Flow.Subscription> demand = new CompletableFuture<>();
        try (SluiceClient client =
                SluiceClient.connect(broker.http().orElseThrow().toString())) {
            client.queue(GROUP, TOPIC).subscribe(new Flow.Subscriber<Delivery>() {
                @Override
                public void onSubscribe(Flow.Subscription subscription) {
                    subscription.request(window);
                    demand.complete(subscription);
                }

                @Override
                public void onNext(Delivery job) {
                    jobs.add(job);
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onComplete() {}
            });
            Fate fate = Fate.DONE;
            while (fate == Fate.DONE || fate == Fate.DELAY) {
                Delivery job = jobs.poll(IDLE.toMillis(), TimeUnit.MILLISECONDS);
                fate = job == null ? Fate.CRASH : work(job.record().valueAsString(), job.count());
                if (fate != Fate.CRASH) {
                    (fate == Fate.DELAY ? job.release(Duration.ofMillis(50)) : job.accept()).join();
                    demand.join().request(1);
                }
            }
        }
    }

    void javaScript(SluiceBroker broker, int window) throws Exception {
        Process node = new ProcessBuilder(
                        "node",
                        "--no-warnings",
                        "worker.mjs",
                        broker.http().orElseThrow().toString(),
                        GROUP,
                        TOPIC,
                        Integer.toString(window))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        node.inputReader().lines().forEach(done::add);
        assertThat(node.waitFor()).isZero();
    }

    /** A lease has no connection, so the worker that crashes lets its locks expire. */
    void rest(SluiceBroker broker, int window) throws Exception {
        String body = "{\"topics\":[\"%s\"],\"max\":%d,\"wait\":1000}".formatted(TOPIC, window);
        Fate fate = Fate.DONE;
        for (JsonNode job : REST.ask(broker, "POST", PATH + "/lease", body, 200).get("records")) {
            String outcome = fate == Fate.STOP ? "unused" : "abandon";
            if (fate == Fate.DONE || fate == Fate.DELAY) {
                fate = work(job.get("value").asText(), job.get("count").asInt());
                outcome = Map.of(Fate.CRASH, "abandon", Fate.DELAY, "release").getOrDefault(fate, "accept");
            }
            String ack = "{\"lease\":%s,\"topic\":%s,\"partition\":%s,\"%s\":[[%s,%<s]]}"
                    .formatted(job.get("lease"), job.get("topic"), job.get("partition"), outcome, job.get("offset"));
            REST.ask(broker, "POST", PATH + "/acks", ack, 200);
        }
    }

    /** MQTT tells no delivery count, so only poison ends this worker early. */
    void mqtt(SluiceBroker broker, int window) throws InterruptedException {
        Mqtt5BlockingClient client = MqttClient.builder()
                .serverHost("127.0.0.1")
                .serverPort(URI.create("mqtt://" + broker.broker().mqtt().orElseThrow())
                        .getPort())
                .useMqttVersion5()
                .buildBlocking();
        try (var jobs = client.publishes(MqttGlobalPublishFilter.ALL, true)) {
            client.connectWith()
                    .restrictions()
                    .receiveMaximum(window)
                    .applyRestrictions()
                    .send();
            client.subscribeWith()
                    .topicFilter("$share/all/jobs/#")
                    .qos(MqttQos.AT_LEAST_ONCE)
                    .send();
            Fate fate = Fate.DONE;
            while (fate == Fate.DONE) {
                var job = jobs.receive(IDLE.toMillis(), TimeUnit.MILLISECONDS);
                fate = job.map(found -> work(new String(found.getPayloadAsBytes(), StandardCharsets.UTF_8), 2))
                        .orElse(Fate.CRASH);
                if (fate != Fate.CRASH) {
                    job.orElseThrow().acknowledge();
                }
            }
            client.disconnect();
        }
    }
}
