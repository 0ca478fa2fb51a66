/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.Name;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceReader;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.type.RowException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Drops records that fail a {@code WHERE} in the consumer, because Streams spends more on a record than reading it costs.
 * The topology still filters, so keeping a record is always right: it reports the errors, and sees the last record of each
 * batch, without which it would not commit. Only for queries without state, in which a dropped record moves no clock.
 */
public final class EarlyFilter implements ConsumerInterceptor<byte[], byte[]> {
    private static final String CONDITION = "sluice.condition";

    /** A kept record is read twice. So the rest of a batch passes unread once this many more were kept than dropped. */
    private static final int KEPT_LEAD_MAX = 16;

    /** A second call would give another result. */
    private static final Set<String> RANDOM_FUNCTIONS = Set.of("RANDOM", "UUID");

    private Condition condition;

    /** For the application of a plan without state. They are empty unless it begins with a filter. */
    public static Map<String, Object> settings(Plan plan, Environment environment) {
        for (Step step : plan.root().all()) {
            if (step instanceof Step.Filter filter && filter.input() instanceof Step.Scan scan && !isRandom(filter)) {
                return Map.of(
                        StreamsConfig.mainConsumerPrefix(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG),
                        EarlyFilter.class.getName(),
                        StreamsConfig.mainConsumerPrefix(CONDITION),
                        new Condition(filter, scan, plan.columnsRead()::contains, environment));
            }
        }
        return Map.of();
    }

    private static boolean isRandom(Step.Filter filter) {
        return filter.condition().parts().stream()
                .flatMap(part -> part.as(Node.Call.class).stream())
                .anyMatch(call -> RANDOM_FUNCTIONS.contains(call.function()));
    }

    @Override
    public void configure(Map<String, ?> settings) {
        condition = (Condition) settings.get(CONDITION);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> kept = new LinkedHashMap<>();
        records.partitions().forEach(partition -> kept.put(partition, kept(records.records(partition))));
        return new ConsumerRecords<>(kept, records.nextOffsets());
    }

    private List<ConsumerRecord<byte[], byte[]>> kept(List<ConsumerRecord<byte[], byte[]>> batch) {
        List<ConsumerRecord<byte[], byte[]>> kept = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            if (i == batch.size() - 1 || 2 * kept.size() - i > KEPT_LEAD_MAX || !condition.rejects(batch.get(i))) {
                kept.add(batch.get(i));
            }
        }
        return kept;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        // Streams commits the consumer's position, which is behind the dropped records.
    }

    @Override
    public void close() {
        // it holds nothing
    }

    private static final class Condition implements Problems {
        private final SourceReader reader;
        private final Predicate<Evaluation> test;
        private final Evaluation evaluation;
        private boolean hadProblem;

        /** It reads what the query reads, so that the same records are unreadable. */
        Condition(Step.Filter filter, Step.Scan scan, Predicate<Name> needed, Environment environment) {
            reader = new SourceReader(
                    scan.source(),
                    environment.formats(),
                    i -> needed.test(scan.shape().columns().get(i).name()));
            test = environment.compiler(filter.shape()).condition(filter.condition());
            evaluation = new Evaluation(environment.limits(), this);
        }

        boolean rejects(ConsumerRecord<byte[], byte[]> record) {
            try {
                Key key = reader.key(record.key());
                Object[] row = reader.value(record.value());
                if (row == null) {
                    return false;
                }
                long time = reader.time(key, row, record.timestamp());
                reader.complete(row, key, time, record.partition(), record.offset(), record.headers());
                hadProblem = false;
                return !test.test(evaluation.start(row)) && !hadProblem;
            } catch (RowException unreadable) {
                return false;
            }
        }

        @Override
        public void error(String place, String reason) {
            hadProblem = true;
        }

        @Override
        public void overflow() {
            hadProblem = true;
        }
    }
}
