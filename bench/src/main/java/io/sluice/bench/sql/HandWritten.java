/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.bench.measure.Options;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.WindowedSerdes;

/**
 * The workloads as people write them with Kafka Streams: Jackson's trees, and Avro's generic records. A line of input
 * names a sink and starts the application, and the next line stops it.
 */
public final class HandWritten {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Serde<String> KEY = Serdes.String();
    private static final Serde<JsonNode> JSON = Serdes.serdeFrom(
            (topic, tree) -> tree == null ? null : unchecked(() -> MAPPER.writeValueAsBytes(tree)),
            (topic, data) -> data == null ? null : unchecked(() -> MAPPER.readTree(data)));
    private static final Schema LARGE_ORDER = SchemaBuilder.record("LargeOrder")
            .fields()
            .optionalString("ITEM")
            .optionalInt("AMOUNT")
            .endRecord();

    private HandWritten() {}

    public static void main(String[] args) throws IOException {
        Options options = new Options(args);
        Workload workload = Workload.valueOf(options.text("workload"));
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String sink = lines.readLine(); sink != null; sink = lines.readLine()) {
            StreamsBuilder builder = new StreamsBuilder();
            build(workload, builder, sink);
            try (KafkaStreams streams = new KafkaStreams(builder.build(), settings(workload, sink, options))) {
                streams.start();
                lines.readLine();
            }
        }
    }

    /** Those of a persistent query that is behind. The cache is Streams' own 10 MiB, which holds all keys. */
    private static StreamsConfig settings(Workload workload, String sink, Options options) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", options.text("bootstrap"));
        settings.put("application.id", sink);
        settings.put("state.dir", options.text("folder"));
        settings.put("processing.guarantee", StreamsConfig.EXACTLY_ONCE_V2);
        settings.put("commit.interval.ms", 1_000);
        settings.put("max.task.idle.ms", workload == Workload.JOIN ? 0 : -1);
        settings.put("producer.batch.size", 32 << 10);
        settings.put("consumer.fetch.max.bytes", 4 << 20);
        return new StreamsConfig(settings);
    }

    private static void build(Workload workload, StreamsBuilder builder, String sink) {
        if (workload == Workload.AVRO) {
            builder.stream("orders", Consumed.with(KEY, avro(Shop.ORDER)))
                    .filter((customer, order) -> (int) order.get("amount") > 900)
                    .mapValues(HandWritten::largeOrder)
                    .to(sink, Produced.with(KEY, avro(LARGE_ORDER)));
            return;
        }
        KStream<String, JsonNode> orders = builder.stream("orders", Consumed.with(KEY, JSON));
        switch (workload) {
            case WINDOWS ->
                orders.groupByKey()
                        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofSeconds(10)))
                        .aggregate(MAPPER::createObjectNode, HandWritten::add, Materialized.with(KEY, JSON))
                        .toStream()
                        .to(sink, Produced.with(WindowedSerdes.timeWindowedSerdeFrom(String.class, 60_000), JSON));
            case JOIN ->
                orders.join(builder.table("customers", Consumed.with(KEY, JSON)), HandWritten::withCountry)
                        .to(sink, Produced.with(KEY, JSON));
            default ->
                orders.filter((customer, order) -> order.get("amount").asInt() > 900)
                        .mapValues(order -> withCountry(order, null))
                        .to(sink, Produced.with(KEY, JSON));
        }
    }

    private static JsonNode add(String customer, JsonNode order, JsonNode sums) {
        return MAPPER.createObjectNode()
                .put("ORDERS", sums.path("ORDERS").asLong() + 1)
                .put("TOTAL", sums.path("TOTAL").asInt() + order.get("amount").asInt());
    }

    private static JsonNode withCountry(JsonNode order, JsonNode customer) {
        var row = MAPPER.createObjectNode();
        row.set("ITEM", order.get("item"));
        row.set("AMOUNT", order.get("amount"));
        return customer == null ? row : row.set("COUNTRY", customer.get("country"));
    }

    private static GenericRecord largeOrder(GenericRecord order) {
        GenericRecord row = new GenericData.Record(LARGE_ORDER);
        row.put("ITEM", order.get("item"));
        row.put("AMOUNT", order.get("amount"));
        return row;
    }

    /** It knows its schema, and so saves the lookups that a registry's serde makes. */
    private static Serde<GenericRecord> avro(Schema schema) {
        GenericDatumReader<GenericRecord> reader = new GenericDatumReader<>(schema);
        GenericDatumWriter<GenericRecord> writer = new GenericDatumWriter<>(schema);
        return Serdes.serdeFrom(
                (topic, row) -> unchecked(() -> {
                    ByteArrayOutputStream out = new ByteArrayOutputStream();
                    out.writeBytes(new byte[5]);
                    writer.write(row, EncoderFactory.get().directBinaryEncoder(out, null));
                    return out.toByteArray();
                }),
                (topic, data) -> unchecked(
                        () -> reader.read(null, DecoderFactory.get().binaryDecoder(data, 5, data.length - 5, null))));
    }

    private interface Coding<T> {
        T run() throws IOException;
    }

    private static <T> T unchecked(Coding<T> coding) {
        try {
            return coding.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
