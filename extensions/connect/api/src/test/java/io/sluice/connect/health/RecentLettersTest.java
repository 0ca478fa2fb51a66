/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.log.OffsetJumps;
import io.sluice.log.batch.Record;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentLettersTest {
    private final RecentLetters letters = new RecentLetters();

    @Test
    void eachTopicHasItsCountAndItsLastReason() {
        letters.moveTo(0, 4);
        add(0, "copy", "a", "deleted");
        add(1, "copy", "b", "first");
        add(2, "copy", "b", "last\nline");
        add(2, "copy", "b", "read twice");
        add(3, "other", "b", "not ours");

        letters.moveTo(1, 4);

        assertThat(Refusals.merged(letters.of("copy").stream()))
                .containsExactly(new Refusals("b", "last line", Map.of(RefusalKind.UNKNOWN, 2L)));
    }

    @Test
    void ofAMillionOnlyTheLastAreReadButAllCount() {
        long from = letters.moveTo(0, 1_000_000);

        LongStream.range(from, 1_000_000).forEach(offset -> add(offset, "copy", "t" + offset % 5000, "no"));

        List<Refusals> all = Refusals.merged(letters.of("copy").stream());
        assertThat(from).isEqualTo(1_000_000 - RecentLetters.LETTERS_MAX);
        assertThat(all).hasSize(Refusals.TOPICS_MAX + 1);
        assertThat(all.stream().mapToLong(Refusals::records).sum()).isEqualTo(1_000_000);
    }

    @Test
    void lettersFromBeforeARestoreAreRead() {
        assertThat(letters.moveTo(2, OffsetJumps.SIZE + 5)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            table s.t: insert or update on table "t" violates foreign key constraint "f" | s.t | foreign_key
            table t: Column 'n' cannot be null                                           | t   | not_null
            table t: invalid input syntax for type integer: "too long: secret"           | t   | invalid_value
            collection invalid: E11000 duplicate key error                               | invalid | unique
            the column "n" needs a number                                                | ''  | invalid_value
            a trigger says table secret: no                                              | ''  | other
            """)
    void theKindQuotesNoRow(String message, String table, String reason) {
        assertThat(RefusalKind.of("TASK_PUT", "The record a-0@1 was refused: " + message))
                .isEqualTo(new RefusalKind(table, reason));
    }

    @Test
    void aTopicForManyTablesHasFewKinds() {
        letters.moveTo(0, 100);

        LongStream.range(0, 100)
                .forEach(n -> add(n, "copy", "a", "The record a was refused: table t" + n + ": too long"));

        Refusals all = Refusals.merged(letters.of("copy").stream()).get(0);
        assertThat(all.kinds()).hasSize(Refusals.KINDS_MAX + 1).containsEntry(new RefusalKind("", "too_large"), 90L);
        assertThat(all.reason()).contains("t99");
    }

    private void add(long offset, String connector, String topic, String reason) {
        List<Record.Header> headers = List.of(
                header("connector.name", connector), header("topic", topic), header("exception.message", reason));
        letters.add(new SubscriptionEvent.Records(
                "dead", 0, List.of(new Record(offset, 0, null, null, headers)), offset + 1));
    }

    private static Record.Header header(String name, String value) {
        return new Record.Header("__connect.errors." + name, UTF_8.encode(value));
    }
}
