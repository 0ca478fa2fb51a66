/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Table.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The trees of PostgreSQL's partitioned tables. */
final class Partitions {
    private final Map<String, Table> byName = new HashMap<>();
    private final Map<String, List<Table>> leaves = new HashMap<>();

    Partitions(List<Table> tables) {
        tables.forEach(table -> byName.put(table.name(), table));
        for (Table table : tables) {
            if (!table.is(Trait.PARTITIONED)) {
                above(table)
                        .forEach(ancestor -> leaves.computeIfAbsent(ancestor.name(), name -> new ArrayList<>())
                                .add(table));
            }
        }
    }

    Stream<Table> above(Table table) {
        return Stream.iterate(byName.get(table.parent()), Objects::nonNull, each -> byName.get(each.parent()));
    }

    /** The tables that hold its rows. An ordinary table holds them itself. */
    Stream<Table> leaves(Table table) {
        return table.is(Trait.PARTITIONED) ? leaves.getOrDefault(table.name(), List.of()).stream() : Stream.of(table);
    }
}
