/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.log.batch.Record;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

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

        assertThat(Refusals.merged(letters.of("copy").stream())).containsExactly(new Refusals("b", 2, "last line"));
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
