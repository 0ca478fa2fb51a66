/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Table.Trait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Which tables have all their rows in their topics. Debezium knows only whether its first snapshot has ended.
 *
 * @param filters those of the last task. A table that was created under them was followed from its first row, unless
 *     somebody had to add it to a publication
 * @param tables the tables about which the filters say too little
 */
record Coverage(Map<String, String> filters, Map<String, Boolean> tables) {
    static Coverage of(DebeziumSettings settings, Plan plan, List<Table> incomplete) {
        Map<String, Boolean> tables = new HashMap<>();
        plan.tables().stream().filter(settings.tableFilter()).forEach(table -> tables.put(table.name(), false));
        for (Table table : plan.copied()) {
            if (table.is(Trait.LISTED) || !plan.statements().isEmpty()) {
                tables.put(table.name(), true);
            } else {
                tables.remove(table.name());
            }
        }
        incomplete.forEach(table -> tables.put(table.name(), false));
        return new Coverage(settings.filters(), tables);
    }

    /** The copied tables that need a snapshot. */
    List<Table> incomplete(DebeziumSettings settings, Plan plan) {
        Predicate<Table> wasSelected = new DebeziumSettings(filters).tableFilter();
        return plan.copied().stream()
                .filter(table -> table.is(Trait.UNPUBLISHED)
                        || !tables.getOrDefault(table.name(), !table.is(Trait.LISTED) && wasSelected.test(table)))
                .filter(settings.snapshotsWhenAdded())
                .toList();
    }
}
