/* SPDX-License-Identifier: Apache-2.0 */

import io.sluice.sql.run.QueryClients;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.serialization.Serdes;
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
 * its first record, each copy does once what Streams does when it closes another task uncleanly. Arguments: BOOTSTRAP FOLDER
 */
public final class AbortedTransaction {
    private AbortedTransaction() {}

    public static void main(String[] args) {
        copy("plain", new DefaultKafkaClientSupplier(), args);
        copy("fenced", new QueryClients(), args);
    }

    private static void copy(String name, KafkaClientSupplier clients, String[] args) {
        AtomicBoolean aborted = new AtomicBoolean();
        Topology topology = new Topology()
                .addSource("source", "in")
                .addProcessor("copy", () -> new Copy(aborted), "source")
                .addSink("sink", name, "copy");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", args[0],
                "state.dir", args[1],
                "application.id", name,
                "processing.guarantee", "exactly_once_v2",
                "producer.transaction.timeout.ms", 600_000,
                "default.key.serde", Serdes.StringSerde.class,
                "default.value.serde", Serdes.StringSerde.class);
        new KafkaStreams(topology, new StreamsConfig(settings), clients).start();
    }

    private static final class Copy extends ContextualProcessor<String, String, String, String> {
        private final AtomicBoolean aborted;

        Copy(AtomicBoolean aborted) {
            this.aborted = aborted;
        }

        @Override
        public void process(Record<String, String> record) {
            context().forward(record);
            if (!aborted.getAndSet(true)) {
                RecordCollector collector = ((RecordCollector.Supplier) context()).recordCollector();
                collector.flush();
                collector.closeDirty();
            }
        }
    }
}
