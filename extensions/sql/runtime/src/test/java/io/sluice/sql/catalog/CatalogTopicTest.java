/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.sql.Limits;
import io.sluice.sql.Planning;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.PersistentQuery;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

/** A change takes effect once, whatever becomes of its first commit. */
class CatalogTopicTest {
    private static final TopicPartition PARTITION = new TopicPartition(Names.CATALOG, 0);
    private static final Catalog DEFINED = defined();

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final Writer first = new Writer();
    private final Writer second = new Writer();
    private final CatalogTopic topic =
            new CatalogTopic(null, consumer, List.of(first, second).iterator()::next, Limits.DEFAULT);
    private long end;
    private int attempts;

    /** The consumer gets what it commits. */
    private final class Writer extends MockProducer<byte[], byte[]> {
        private boolean losesAnswer;
        private Runnable onInit = () -> {};

        Writer() {
            super(true, null, new ByteArraySerializer(), new ByteArraySerializer());
        }

        @Override
        public void initTransactions() {
            super.initTransactions();
            onInit.run();
        }

        @Override
        public void commitTransaction() {
            int from = history().size();
            super.commitTransaction();
            Runnable publish = () -> history().stream().skip(from).forEach(sent -> append(sent.key(), sent.value()));
            if (losesAnswer) {
                // Only taking the id again makes sure that the transaction has ended.
                second.onInit = publish;
                throw new TimeoutException("no answer");
            }
            publish.run();
        }
    }

    CatalogTopicTest() {
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.updateEndOffsets(Map.of(PARTITION, 0L));
    }

    private static Catalog defined() {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("""
                CREATE STREAM s (v INT) WITH (kafka_topic = 's1', value_format = 'JSON');
                CREATE STREAM copied AS SELECT v FROM s;
                """);
        return planning.catalog();
    }

    private void append(byte[] key, byte[] value) {
        consumer.addRecord(new ConsumerRecord<>(Names.CATALOG, 0, end++, key, value));
        consumer.updateEndOffsets(Map.of(PARTITION, end));
    }

    private void change(Runnable work) {
        topic.change(snapshot -> {
            attempts++;
            work.run();
            return null;
        });
    }

    private void define() {
        change(() -> topic.store(Catalog.EMPTY, DEFINED));
    }

    @Test
    void aFencedWriterDoesNotTakeTheNumberOfTheOneThatCameBetween() {
        long number = topic.change(snapshot -> {
            long next = snapshot.catalog().nextNumber();
            if (attempts++ == 0) {
                first.fenceProducer();
                append(Entries.NEXT.getBytes(UTF_8), EntryFormat.write(next + 1));
            }
            topic.reserve(next);
            return next;
        });

        assertThat(number).isEqualTo(2);
        assertThat(topic.latest().catalog().nextNumber()).isEqualTo(3);
        assertThat(first.closed()).isTrue();
    }

    @Test
    void aLostCommitIsRepeated() {
        first.commitTransactionException = new TimeoutException("no answer");

        define();

        assertThat(attempts).isEqualTo(2);
        assertThat(Entries.difference(DEFINED, topic.known().catalog())).isEmpty();
    }

    @Test
    void aCommitWhoseAnswerIsLostIsNotRepeated() {
        first.losesAnswer = true;

        define();

        assertThat(attempts).isEqualTo(1);
        assertThat(Entries.difference(DEFINED, topic.known().catalog())).isEmpty();
    }

    @Test
    void aCommitThatStaysUncertainIsAnError() {
        first.losesAnswer = true;
        second.initTransactionException = new TimeoutException("no coordinator");

        assertThatThrownBy(this::define).hasMessage("no coordinator");
        assertThat(second.closed()).isTrue();
    }

    @Test
    void aTooLargeEntryBeforeAnotherIsNotTakenForFencing() {
        first.sendException = new KafkaException("in an error state", new RecordTooLargeException());

        assertThatThrownBy(this::define).hasMessageContaining("too large for the catalog");
    }

    @Test
    void aFencedStopIsRepeated() {
        PersistentQuery stopped = DEFINED.query("CSAS_COPIED_1").stopped("its source is gone");
        first.onInit = first::fenceProducer;

        change(() -> topic.storeStopped(stopped, QueryTopics.NONE));

        assertThat(topic.latest().catalog().query(stopped.id()).paused()).isTrue();
    }

    @Test
    void aFencedRemovalIsRepeated() {
        define();
        first.fenceProducer();

        change(() -> topic.remove(Entries.QUERY + "CSAS_COPIED_1"));

        assertThat(topic.latest().catalog().queries()).isEmpty();
    }
}
