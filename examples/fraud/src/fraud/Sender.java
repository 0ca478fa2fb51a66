/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends each record at its planned time. If it falls behind, it skips nothing, and the delay counts as latency. */
final class Sender implements AutoCloseable {
    private final KafkaProducer<String, String> producer;
    private volatile Exception failure;
    private final Callback acknowledged = (record, e) -> {
        if (e != null) {
            failure = e;
        }
    };

    Sender(String bootstrap) {
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "batch.size", 128 << 10),
                new StringSerializer(),
                new StringSerializer());
        // The first records would otherwise wait for the metadata.
        producer.partitionsFor("logins");
        producer.partitionsFor("patterns");
    }

    /** Returns when all records before the end are acknowledged. */
    void send(Input input, Start start, long endMs) {
        for (long time = Input.BEGIN_MS; time < endMs && failure == null; time++) {
            while (start.nanosSince(time) < 0) {
                LockSupport.parkNanos(-start.nanosSince(time));
            }
            sendLogins(input, start, time);
            sendPatterns(input, start, time);
        }
        producer.flush();
        if (failure != null) {
            throw new IllegalStateException("A record was not stored", failure);
        }
    }

    private void sendLogins(Input input, Start start, long time) {
        long end = input.logins().first(time + 1);
        for (long login = input.logins().first(time); login < end; login++) {
            long id = start.firstId() + login;
            String json = "{\"id\":" + id + ",\"address\":\"" + input.loginAddress(login) + "\"}";
            send("logins", start.epochMs() + time, input.account(login), json);
        }
    }

    private void sendPatterns(Input input, Start start, long time) {
        long end = input.patterns().first(time + 1);
        for (long pattern = input.patterns().first(time); pattern < end; pattern++) {
            long id = start.firstId() + pattern;
            String json = "{\"id\":" + id + ",\"reason\":\"" + input.reason(pattern) + "\"}";
            send("patterns", start.epochMs() + time, input.patternAddress(pattern), json);
        }
    }

    private void send(String topic, long timestamp, String key, String value) {
        var unused = producer.send(new ProducerRecord<>(topic, null, timestamp, key, value), acknowledged);
    }

    @Override
    public void close() {
        producer.close();
    }
}
