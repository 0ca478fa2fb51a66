/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FilterTreeTest {
    record Change(String filter, int subscriber, boolean adds) {}

    private record Entry(String filter, int subscriber) {}

    @Provide
    Arbitrary<String> names() {
        return joined("a", "b", "ab", "", "$a");
    }

    @Provide
    Arbitrary<String> filters() {
        return joined("a", "b", "", "$a", "+", "+", "#").filter(FilterTreeTest::isFilter);
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.strings().withChars("a/+#$").ofMaxLength(6);
    }

    @Provide
    Arbitrary<List<Change>> changes() {
        return Combinators.combine(filters(), Arbitraries.integers().between(0, 2), Arbitraries.of(true, true, false))
                .as(Change::new)
                .list()
                .ofMaxSize(80);
    }

    private static Arbitrary<String> joined(String... levels) {
        return Arbitraries.of(levels)
                .list()
                .ofMinSize(1)
                .ofMaxSize(4)
                .map(chosen -> String.join("/", chosen))
                .filter(text -> !text.isEmpty());
    }

    private static boolean isFilter(String text) {
        return !text.isEmpty() && text.matches("(([^/+#]*|\\+)/)*([^/+#]*|\\+|#)");
    }

    private static boolean matchesByLevels(String filter, String name) {
        String[] wanted = filter.split("/", -1);
        String[] levels = name.split("/", -1);
        if (name.startsWith("$") && (wanted[0].equals("+") || wanted[0].equals("#"))) {
            return false;
        }
        for (int i = 0; i < wanted.length; i++) {
            if (wanted[i].equals("#")) {
                return true;
            } else if (i == levels.length || !(wanted[i].equals("+") || wanted[i].equals(levels[i]))) {
                return false;
            }
        }
        return wanted.length == levels.length;
    }

    private static List<Integer> found(FilterTree<Integer> tree, String name) {
        List<Integer> found = new ArrayList<>();
        tree.match(name, found::add);
        return found;
    }

    @Property(tries = 3000)
    void wildcardsMustBeWholeLevels(@ForAll("texts") String text) {
        boolean accepted;
        try {
            accepted = new TopicFilter(text).text().equals(text);
        } catch (IllegalArgumentException refused) {
            accepted = false;
        }

        assertThat(accepted).isEqualTo(isFilter(text));
    }

    @Property(tries = 5000)
    void aFilterMatchesLevelByLevel(@ForAll("filters") String filter, @ForAll("names") String name) {
        assertThat(new TopicFilter(filter).matches(name)).isEqualTo(matchesByLevels(filter, name));
    }

    @Property(tries = 500)
    void theTreeFindsWhatItsFiltersMatch(@ForAll("changes") List<Change> changes, @ForAll("names") String name) {
        // Given
        FilterTree<Integer> tree = new FilterTree<>();
        Set<Entry> entries = new HashSet<>();

        // When
        for (Change change : changes) {
            if (change.adds()) {
                tree.add(new TopicFilter(change.filter()), change.subscriber());
                entries.add(new Entry(change.filter(), change.subscriber()));
            } else {
                tree.remove(new TopicFilter(change.filter()), change.subscriber());
                entries.remove(new Entry(change.filter(), change.subscriber()));
            }
        }

        // Then
        List<Entry> matching = entries.stream()
                .filter(entry -> matchesByLevels(entry.filter(), name))
                .toList();
        assertThat(entries.stream().filter(entry -> new TopicFilter(entry.filter()).matches(name)))
                .containsExactlyElementsOf(matching);
        assertThat(found(tree, name))
                .containsExactlyInAnyOrderElementsOf(
                        matching.stream().map(Entry::subscriber).toList());
        for (Entry entry : entries) {
            assertThat(tree.isEmpty()).isFalse();
            tree.remove(new TopicFilter(entry.filter()), entry.subscriber());
        }
        assertThat(tree.isEmpty()).isTrue();
    }

    @Test
    @DisplayName("[MQTT-4.7.2-1] a leading wildcard does not match a name that begins with $")
    void dollarNames() {
        FilterTree<Integer> tree = new FilterTree<>();
        tree.add(new TopicFilter("#"), 1);
        tree.add(new TopicFilter("+/x"), 2);
        tree.add(new TopicFilter("$app/+"), 3);

        assertThat(found(tree, "$app/x")).containsExactly(3);
    }

    @Test
    void aFleetComesAndGoes() {
        // Given
        FilterTree<Integer> tree = new FilterTree<>();
        TopicFilter common = new TopicFilter("all");
        for (int device = 0; device < 100_000; device++) {
            tree.add(new TopicFilter("trucks/" + device + "/#"), device);
            tree.add(common, device);
        }
        assertThat(found(tree, "trucks/17/commands")).containsExactly(17);

        // When: a subscriber leaves while it is reported
        tree.match("all", device -> {
            tree.remove(new TopicFilter("trucks/" + device + "/#"), device);
            tree.remove(common, device);
        });

        // Then
        assertThat(tree.isEmpty()).isTrue();
    }
}
