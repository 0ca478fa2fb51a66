/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.connectors.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A record is written {@code KEY:FIELDS}, with one letter for each field, and {@code *} for a whole row or a delete. */
class HistoryTest {
    private static final Change.Source SOURCE = new Change.Source("", "", "");
    private static final TopicPartition FIRST = new TopicPartition("t", 0);
    private static final TopicPartition SECOND = new TopicPartition("t", 1);

    private long position = 100;
    private long spareBytes = 1 << 20;
    private boolean force;
    private boolean unwritten = true;

    /** Before a record, {@code !} means refused, {@code ~} gone from the topic, and {@code +} in another partition. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1:* !1:* 2:*           | 1
            !1:* 1:*               | SUPERSEDED
            !1:* !1:*              | SUPERSEDED, 1
            !1:ab 1:abc            | SUPERSEDED
            !1:* 1:a 2:a 1:b 1:a   | 0 3 4
            !1:* !1:a              | 0 1, 1
            !1:* 1:a 1:*           | SUPERSEDED
            !:a !:a :a             | 0, 1
            !1:* !:a :truncate !:a | SUPERSEDED, SUPERSEDED, 3
            !:skipped              | .*late TRUNCATE.*
            !:truncate 1:*         | .*late TRUNCATE.*
            !1:* :truncate-other   | .*TRUNCATE of another source.*
            !1:* !1:placeholder    | 0 1, 1
            !1:filtered            | SUPERSEDED
            !1:* !1:garbage        | 0, no JSON
            !1:* 1:garbage         | .*later record of its key can't be read.*
            !~1:* ~1:* 2:*         | .*no longer has this record.*
            !~1:* 1:*              | SUPERSEDED
            !1:* !~1:*             | 0, .*no longer has this record.*
            !1:* +1:*              | .*another partition.*
            !1:* +:truncate        | .*another partition.*
            !a:* A:*               | .*another spelling.*
            !a:* !A:*              | .*another spelling.*, 1
            !a:* +A:*              | .*another spelling.*
            !:a 1:*                | .*has no key, and later ones have.*
            !1:* :skipped !2:*     | .*TRUNCATE that the sink has not applied.*, 2
            +1:* !1:*              | 1
            """)
    void laterRecordsDecide(String records, String decisions) {
        assertThat(decide(records)).matches(decisions);
    }

    @Test
    void aSpellingIsFoundInALaterBatchOfKeys() {
        position = 10_000;

        assertThat(decide("!a:* !b:* " + "c:* ".repeat(1_200) + "A:*")).matches(".*another spelling.*, 1");
    }

    @Test
    void theSinkItselfDeliversWhatItHasNotPassed() {
        position = 1;

        assertThat(decide("!1:* 1:* !:a")).isEqualTo("0, PENDING");
    }

    @Test
    void forceEndsDoubtsButBringsBackNoRowThatIsKnownToBeNewer() {
        force = true;

        assertThat(decide("!~1:* !~2:* 2:* 1:a !~3:*")).isEqualTo("0 3, SUPERSEDED, 4");
    }

    @Test
    void aRowWithoutAKeyThatTheSinkHasReadAgainMayBeThere() {
        unwritten = false;

        assertThat(decide("!1:* !:a")).matches("0, .*without a key already.*");
    }

    @Test
    void aLetterStaysIfItsLaterUpdatesDoNotFit() {
        spareBytes = 1;

        assertThat(decide("!1:* !2:* 1:a 1:a 2:a")).matches("0 3, .*did not fit.*");
    }

    @Test
    void anotherRecordAtItsOffsetDoesNotVouchForALetter() {
        Letter letter = new Letter(0, record(0, 0, "1:*"), Letter.BY_TASK);
        History history = new History(
                List.of(letter),
                HistoryTest::effect,
                HistoryTest::fold,
                id -> unwritten,
                Map.of(FIRST, position),
                spareBytes);

        history.add(record(0, 0, "2:*"));

        assertThat(text(history.decide(letter, false))).contains("created again");
    }

    private String decide(String script) {
        List<Letter> letters = new ArrayList<>();
        List<ConsumerRecord<byte[], byte[]>> topic = new ArrayList<>();
        int offset = 0;
        for (String word : script.split(" ", -1)) {
            var record = record(word.contains("+") ? 1 : 0, offset++, word.replaceAll("[!~+]", ""));
            if (word.contains("!")) {
                letters.add(new Letter(letters.size(), record, Letter.BY_TASK));
            }
            if (!word.contains("~")) {
                topic.add(record);
            }
        }
        var history = new History(
                letters,
                HistoryTest::effect,
                HistoryTest::fold,
                id -> unwritten,
                Map.of(FIRST, position, SECOND, position),
                spareBytes);
        topic.forEach(history::add);
        history.end();
        return letters.stream()
                .map(letter -> text(history.decide(letter, force)))
                .collect(Collectors.joining(", "));
    }

    private static List<String> fold(List<Row> rows) {
        return rows.stream().map(row -> row.key().replace('A', 'a')).toList();
    }

    private static String text(History.Decision decision) {
        if (decision instanceof History.Deliver deliver) {
            return deliver.changes().stream()
                    .map(change -> Long.toString(change.original().offset()))
                    .collect(Collectors.joining(" "));
        }
        return decision instanceof History.Keep keep ? keep.reason() : decision.toString();
    }

    private static ConsumerRecord<byte[], byte[]> record(int partition, long offset, String text) {
        String[] parts = text.split(":", -1);
        byte[] key = parts[0].isEmpty() ? null : parts[0].getBytes(UTF_8);
        long timestamp = 1000 + offset;
        return new ConsumerRecord<>(
                "t",
                partition,
                offset,
                timestamp,
                TimestampType.CREATE_TIME,
                1,
                1,
                key,
                parts[1].getBytes(UTF_8),
                new RecordHeaders(),
                Optional.empty());
    }

    private static Effect effect(ConsumerRecord<byte[], byte[]> record) {
        String key = record.key() == null ? null : new String(record.key(), UTF_8);
        String value = new String(record.value(), UTF_8);
        return switch (value) {
            case "truncate" -> new Effect.Truncates("stock", SOURCE);
            case "truncate-other" -> new Effect.Truncates("stock", new Change.Source("shop", "west", "stock"));
            case "placeholder" ->
                Effect.of(new Change(null, key, Map.of("a", 1), "", true, List.of("b")), new Row("stock", key, null));
            case "skipped" -> Effect.of(new Change(null, null, null, "", false, List.of()), null);
            case "filtered" -> new Effect.Nothing();
            case "garbage" -> new Effect.Unreadable("no JSON");
            case "*" -> new Effect.Writes(new Row("stock", key, null), SOURCE);
            default ->
                new Effect.Writes(
                        new Row("stock", key, Set.copyOf(value.chars().boxed().toList())), SOURCE);
        };
    }
}
