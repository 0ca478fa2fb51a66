/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import static io.sluice.mqtt.feed.Samples.A;
import static io.sluice.mqtt.feed.Samples.B;
import static io.sluice.mqtt.feed.Samples.message;
import static io.sluice.mqtt.feed.Samples.stored;
import static io.sluice.mqtt.feed.Samples.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.TopicFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RetainedTableTest {
    private static final int WEIGHT = message("a", "1", true).weight();
    private static final List<String> LEVELS = List.of("", "a", "a.", "a0", "ab", "b", "$", "$a", "!", "0");

    private static String name(Random random, boolean wildcards) {
        List<String> levels = new ArrayList<>();
        for (int left = random.nextInt(4); left >= 0; left--) {
            boolean wild = wildcards && random.nextInt(3) == 0;
            levels.add(
                    !wild ? LEVELS.get(random.nextInt(LEVELS.size())) : left == 0 && random.nextBoolean() ? "#" : "+");
        }
        String name = String.join("/", levels);
        return name.isEmpty() ? "/" : name;
    }

    private static List<String> walk(RetainedTable table, TopicFilter filter, Predicate<String> matches) {
        List<String> found = new ArrayList<>();
        for (StoredMessage next = table.next(filter, "", matches);
                next != null;
                next = table.next(filter, next.message().topic(), matches)) {
            found.add(next.message().topic());
        }
        return found;
    }

    @Property(tries = 100)
    void aWalkFindsExactlyTheMatchingTopics(@ForAll long seed) {
        Random random = new Random(seed);
        RetainedTable table = new RetainedTable(Long.MAX_VALUE);
        Set<String> topics = new TreeSet<>();
        for (int offset = 0; offset < 500; offset++) {
            String topic = name(random, false);
            topics.add(topic);
            table.apply(stored(A, offset, topic, "x"));
        }
        for (int i = 0; i < 20; i++) {
            TopicFilter filter = new TopicFilter(name(random, true));

            List<String> found = walk(table, filter, filter::matches);

            assertThat(found)
                    .as(filter.text())
                    .isEqualTo(topics.stream().filter(filter::matches).toList());
        }
    }

    @Test
    void aWalkSkipsTheTopicsThatCannotMatch() {
        RetainedTable table = new RetainedTable(Long.MAX_VALUE);
        for (int i = 0; i < 20_000; i++) {
            table.apply(stored(A, i, "site" + i % 10 + "/dev" + i / 10 + "/config", "x"));
        }
        TopicFilter filter = new TopicFilter("+/dev17/config");
        AtomicInteger visited = new AtomicInteger();

        List<String> found = walk(table, filter, topic -> visited.incrementAndGet() > 0 && filter.matches(topic));

        assertThat(found).hasSize(10);
        assertThat(visited).hasValueLessThan(300);
    }

    @Test
    @DisplayName(
            "[MQTT-3.3.1-5] [MQTT-3.3.1-6] [MQTT-3.3.1-7] a message replaces the earlier one, and an empty one removes"
                    + " it")
    void replacesAndRemoves() {
        RetainedTable table = new RetainedTable(Long.MAX_VALUE);

        List.of(stored(A, 0, "a", "1"), stored(A, 1, "b", "1"), stored(A, 2, "a", "2"), stored(A, 3, "b", ""))
                .forEach(table::apply);

        assertThat(table.all()).map(Samples::text).containsExactly("2");
        assertThat(table.bytes()).isEqualTo(WEIGHT);
    }

    @Test
    void anEarlierMessageOfAnyPartitionChangesNothing() {
        RetainedTable table = new RetainedTable(Long.MAX_VALUE);
        table.apply(stored(A, 5, "a", "latest"));

        List.of(stored(A, 3, "a", ""), stored(A, 4, "a", "old"), stored(B, 4, "a", "old"))
                .forEach(table::apply);

        assertThat(text(table.get("a"))).isEqualTo("latest");
    }

    @Test
    void aFullTableAdmitsOnlyWhatDoesNotGrowIt() {
        RetainedTable table = new RetainedTable(WEIGHT);

        table.apply(stored(A, 0, "a", "1"));

        assertThat(table.admits(message("b", "1", true))).isFalse();
        assertThat(table.admits(message("a", "12", true))).isFalse();
        assertThat(table.admits(message("a", "2", true))).isTrue();
        assertThat(table.admits(message("b", "", true))).isTrue();
    }

    @Test
    void beyondTheHardLimitATopicLosesItsStaleMessage() {
        RetainedTable table = new RetainedTable(WEIGHT);

        List<Boolean> kept = List.of(
                table.apply(stored(A, 0, "a", "1")),
                table.apply(stored(A, 1, "b", "1")),
                table.apply(stored(A, 2, "c", "1")),
                table.apply(stored(A, 3, "a", "12")));

        assertThat(kept).containsExactly(true, true, false, false);
        assertThat(table.all()).map(each -> each.message().topic()).containsExactly("b");
    }

    @Test
    void aMessageThatCouldNotBeSavedIsNeitherAdmittedNorKept() {
        RetainedTable table = new RetainedTable(Long.MAX_VALUE);
        table.limitMessages(WEIGHT);
        StoredMessage large = stored(A, 0, "a", "12");

        boolean kept = table.apply(large);

        assertThat(kept).isFalse();
        assertThat(table.admits(large.message())).isFalse();
    }

    @Test
    void expiryRemovesAMessageButNotItsSuccessor() {
        RetainedTable table = new RetainedTable(Long.MAX_VALUE);
        var properties = new MessageProperties(null, 1L, null, null, null, List.of());
        table.apply(new StoredMessage(A, 0, 0, new Message("a", new byte[1], 1, true, null, properties)));
        table.apply(new StoredMessage(A, 1, 0, new Message("b", new byte[1], 1, true, null, properties)));
        table.apply(stored(A, 2, "b", "stays"));

        table.expire(1_001);

        assertThat(table.all()).map(Samples::text).containsExactly("stays");
    }
}
