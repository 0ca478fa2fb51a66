/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Table.Trait;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A source's publication as PostgreSQL has it.
 *
 * @param changeable whether the connector's role may create or alter it
 * @param viaRoot whether the changes of a partition have the name of its published ancestor
 * @param needsIdentity whether it has updates or deletes
 * @param shared whether the worker has created it instead of one for all tables. Any source may add tables to it
 */
record Publication(
        String quoted,
        boolean exists,
        boolean changeable,
        boolean allTables,
        boolean viaRoot,
        boolean needsIdentity,
        boolean shared) {
    static final String SHARED_COMMENT = "Created by Sluice";

    /** The statement that publishes these tables too, and none that merely inherits from them. */
    String add(List<Table> tables) {
        return (exists ? "ALTER PUBLICATION " + quoted + " ADD" : create() + " FOR") + list(tables);
    }

    String drop(List<Table> tables) {
        return "ALTER PUBLICATION " + quoted + " DROP" + list(tables);
    }

    String create() {
        return "CREATE PUBLICATION " + quoted;
    }

    String markAsShared() {
        return "COMMENT ON PUBLICATION " + quoted + " IS '" + SHARED_COMMENT + "'";
    }

    private static String list(List<Table> tables) {
        return tables.stream()
                .map(table -> (table.is(Trait.INHERITED) ? "ONLY " : "") + table.quoted())
                .collect(Collectors.joining(", ", " TABLE ", ""));
    }
}
