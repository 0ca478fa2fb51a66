/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The input: orders of ten fields, 250 bytes as JSON, one for each millisecond. Their key is the customer. */
final class Shop {
    static final int PARTITIONS = 4;
    static final Schema ORDER = SchemaBuilder.record("Order")
            .fields()
            .requiredLong("id")
            .requiredString("item")
            .requiredInt("amount")
            .requiredDouble("price")
            .requiredString("currency")
            .requiredString("status")
            .requiredBoolean("gift")
            .requiredString("street")
            .requiredString("city")
            .requiredString("note")
            .endRecord();

    private static final int DIFFERENT_ORDERS = 100_000;
    private static final long FIRST_TIME = System.currentTimeMillis() - 86_400_000;

    private Shop() {}

    static String definitions(boolean avro) {
        return """
                CREATE STREAM orders (customer STRING KEY, id BIGINT, item STRING, amount INT, price DOUBLE,
                    currency STRING, status STRING, gift BOOLEAN, street STRING, city STRING, note STRING)
                  WITH (kafka_topic = 'orders', partitions = %d, value_format = '%s');
                CREATE TABLE customers (id STRING PRIMARY KEY, name STRING, country STRING, level INT)
                  WITH (kafka_topic = 'customers', partitions = %1$d, value_format = 'JSON')""".formatted(PARTITIONS, avro ? "AVRO" : "JSON");
    }

    /** Nobody waits for its answers: a lost record makes the run fail, because no group reaches the end. */
    static KafkaProducer<String, byte[]> producer(String bootstrap) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "batch.size", 128 << 10, "linger.ms", 100),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    /** @param schemaId of {@link #ORDER}, or 0 for JSON */
    static void write(String bootstrap, int orders, int customers, int schemaId) {
        Random random = new Random(1);
        try (KafkaProducer<String, byte[]> producer = producer(bootstrap)) {
            for (int i = 0; i < customers; i++) {
                String row = "{\"name\":\"Customer %d\",\"country\":\"C%d\",\"level\":%d}".formatted(i, i % 50, i % 5);
                Future<?> unused = producer.send(
                        new ProducerRecord<>("customers", null, FIRST_TIME - 1, "customer-" + i, bytes(row)));
            }
            List<byte[]> values = LongStream.range(0, DIFFERENT_ORDERS)
                    .mapToObj(id -> order(id, random))
                    .map(order -> schemaId == 0 ? json(order) : avro(order, schemaId))
                    .toList();
            for (int i = 0; i < orders; i++) {
                byte[] value = values.get(i % DIFFERENT_ORDERS);
                String key = "customer-" + random.nextInt(customers);
                Future<?> unused = producer.send(new ProducerRecord<>("orders", null, FIRST_TIME + i, key, value));
            }
        }
    }

    private static GenericRecord order(long id, Random random) {
        GenericRecord order = new GenericData.Record(ORDER);
        order.put("id", id);
        order.put("item", "item-" + random.nextInt(5_000));
        order.put("amount", 1 + random.nextInt(1_000));
        order.put("price", random.nextInt(100_000) / 100.0);
        order.put("currency", "EUR");
        order.put("status", random.nextBoolean() ? "shipped" : "ordered");
        order.put("gift", random.nextBoolean());
        order.put("street", random.nextInt(200) + " Harbour Street");
        order.put("city", "City " + random.nextInt(300));
        order.put("note", "Please leave the parcel with the neighbours if nobody is at home on that day.");
        return order;
    }

    private static byte[] json(GenericRecord order) {
        return bytes(order.toString().replace("\": ", "\":").replace(", \"", ",\""));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] avro(GenericRecord order, int schemaId) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ByteBuffer.allocate(5).putInt(1, schemaId).array());
        try {
            new GenericDatumWriter<>(ORDER).write(order, EncoderFactory.get().directBinaryEncoder(out, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }
}
