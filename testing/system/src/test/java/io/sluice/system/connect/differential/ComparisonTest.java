/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private final Table table = new Table("eu", "orders", Set.of(Route.JSON));
    private final Map<String, Map<String, String>> source =
            IntStream.range(0, 20).boxed().collect(toMap(Object::toString, key -> Map.of("item", "apples")));
    private final Map<String, Map<String, String>> copy = new HashMap<>(source);
    private final Announcements said = new Announcements(new ArrayList<>(), new ArrayList<>(), new HashMap<>());

    @Test
    void anEqualCopyPassesAndShowsNeedlessWarnings() {
        table.columns.add(new Table.Column("item", HardValues.postgres().type("text"), false));
        said.ofSource().add("eu.orders.item: may differ");

        Comparison comparison = compare();

        assertThat(comparison.failures()).isEmpty();
        assertThat(comparison.warnedButEqual()).containsExactly("item");
    }

    @Test
    void everyKindOfDifferenceIsFound() {
        copy.putAll(Map.of("1", Map.of("item", "pears"), "2", Map.of(), "98", Map.of()));
        copy.remove("3");
        source.putAll(Map.of("4", Map.of(), "99", Map.of()));

        assertThat(compare().failures())
                .containsExactly(
                        "eu.orders.id: NULL -> no row [json 99]; an extra row [json 98]",
                        "eu.orders.item: 'apples' -> 'pears' [json 1]; 'apples' -> NULL [json 2];"
                                + " 'apples' -> no row [json 3]; NULL -> 'apples' [json 4]");
    }

    @Test
    void aWarningOfAnotherColumnOrOfTheTableExcusesNothing() {
        copy.put("1", Map.of());
        said.ofSource().addAll(List.of("eu.orders.item_2", "us.orders.item", "neu.orders.item", "eu.orders"));

        assertThat(compare().failures()).hasSize(1);
    }

    @Test
    void aWarningOfAColumnExcusesItsValuesButNoMissingRow() {
        copy.put("1", Map.of());
        copy.remove("2");
        said.ofSource().add("eu.orders.item: may differ");

        assertThat(compare().failures()).containsExactly("eu.orders.item: 'apples' -> no row [json 2]");
    }

    @Test
    void aWarningOfDimensionsExcusesNoPlainArray() {
        source.putAll(Map.of("1", Map.of("item", "{{1}}"), "2", Map.of("item", "{1}")));
        said.ofSource().add("eu.orders.item: several dimensions are lost");

        assertThat(compare().failures()).containsExactly("eu.orders.item: '{1}' -> 'apples' [json 2]");
    }

    @Test
    void aNewColumnExcusesOnlyOlderRows() {
        copy.putAll(Map.of("1", Map.of(), "2", Map.of()));
        table.unwritten.put("item", Set.of("1"));
        said.ofSink().add("eu.orders.item was added");

        assertThat(compare().failures()).containsExactly("eu.orders.item: 'apples' -> NULL [json 2]");
    }

    @Test
    void aTruncateExcusesOnlyTheRowsThatItRemoved() {
        source.keySet().removeAll(Set.of("1", "2"));
        table.truncated.add("1");
        said.ofSink().add("eu.orders keeps its rows after a TRUNCATE");

        assertThat(compare().failures()).containsExactly("eu.orders.id: an extra row [json 2]");
    }

    @Test
    void changesOfTheTableExcuseNothingUnlessTheyAreAnnounced() {
        source.remove("1");
        table.truncated.add("1");
        copy.put("2", Map.of());
        table.unwritten.put("item", Set.of("2"));
        said.ofSink().add("eu.orders.note was added");

        assertThat(compare().failures()).hasSize(2);
    }

    @Test
    void aRefusalExcusesOnlyItsKeyInItsTable() {
        copy.keySet().removeAll(Set.of("1", "2"));
        said.refusals().put(new Announcements.Row("eu.orders", "1"), "too long");
        said.refusals().put(new Announcements.Row("us.orders", "2"), "too long");

        assertThat(compare().failures()).containsExactly("eu.orders.item: 'apples' -> no row [json 2]");
    }

    @Test
    void aSinkThatRefusesEverythingFails() {
        copy.clear();
        source.keySet().forEach(key -> said.refusals().put(new Announcements.Row("eu.orders", key), "no"));

        assertThat(compare().failures()).singleElement().asString().startsWith("too few equal cells");
    }

    @Test
    void emptyTablesProveNothing() {
        source.clear();
        copy.clear();

        assertThat(compare().failures()).singleElement().asString().startsWith("too few equal cells");
    }

    private Comparison compare() {
        var comparison = new Comparison();
        comparison.add(Route.JSON, table, source, copy, said);
        return comparison;
    }
}
