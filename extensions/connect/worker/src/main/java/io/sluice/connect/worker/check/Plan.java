/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.List;
import java.util.Set;

/**
 * What a task that starts now does with the tables of its database.
 *
 * @param tables all that exist
 * @param copied those whose changes arrive after the statements
 * @param leftOut those that the settings select, but whose snapshot would never be followed by a change
 * @param statements what brings the publication up to date
 * @param canStart false if no publication can be made that is safe and has a table
 * @param followsNewTables whether the task must look for new tables, which PostgreSQL would have published unchecked
 */
record Plan(
        List<Table> tables,
        List<Table> copied,
        Set<Table> leftOut,
        List<String> statements,
        boolean canStart,
        boolean followsNewTables,
        List<Finding> findings) {
    static Plan withoutPublication(DebeziumSettings settings, List<Table> tables) {
        List<Table> selected = tables.stream().filter(settings.tableFilter()).toList();
        return new Plan(tables, selected, Set.of(), List.of(), true, false, TableCheck.findings(settings, selected));
    }
}
