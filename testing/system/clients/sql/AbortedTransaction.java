/* SPDX-License-Identifier: Apache-2.0 */

import io.sluice.sql.run.QueryClients;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.processor.internals.RecordCollector;

/**
 * Copies the topic "in" exactly once to "plain" with Streams' clients, and to "fenced" with those of a query. After
 * its first record, each copy does once what Streams does when it closes another task uncleanly. A third copy, to
 * "slow", takes longer for each record than a transaction may at first. Arguments: BOOTSTRAP FOLDER
 */
public final class AbortedTransaction {
    private AbortedTransaction() {}

    public static void main(String[] args) {
        copy("plain", new DefaultKafkaClientSupplier(), 600_000, abortOnce(), args);
        copy("fenced", new QueryClients(), 600_000, abortOnce(), args);
        copy("slow", new QueryClients(), 500, collector -> Utils.sleep(1_500), args);
    }

    private static Consumer<RecordCollector> abortOnce() {
        AtomicBoolean aborted = new AtomicBoolean();
        return collector -> {
            if (!aborted.getAndSet(true)) {
                collector.closeDirty();
            }
        };
    }

    private static void copy(
            String name, KafkaClientSupplier clients, int timeoutMs, Consumer<RecordCollector> fault, String[] args) {
        Topology topology = new Topology()
                .addSource("source", "in")
                .addProcessor("copy", () -> new Copy(fault), "source")
                .addSink("sink", name, "copy");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", args[0],
                "state.dir", args[1],
                "application.id", name,
                "processing.guarantee", "exactly_once_v2",
                "producer.transaction.timeout.ms", timeoutMs,
                "default.key.serde", Serdes.StringSerde.class,
                "default.value.serde", Serdes.StringSerde.class);
        new KafkaStreams(topology, new StreamsConfig(settings), clients).start();
    }

    private static final class Copy extends ContextualProcessor<String, String, String, String> {
        private final Consumer<RecordCollector> fault;

        Copy(Consumer<RecordCollector> fault) {
            this.fault = fault;
        }

        @Override
        public void process(Record<String, String> record) {
            context().forward(record);
            RecordCollector collector = ((RecordCollector.Supplier) context()).recordCollector();
            collector.flush();
            fault.accept(collector);
        }
    }
}
