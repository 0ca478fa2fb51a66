/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One line of a check. It is a warning wherever it does not refuse.
 *
 * @param tables what it is about; empty for the whole source
 * @param isNote whether it only says what could happen. Any other warning is a fault, and counts in the verdict
 */
record Finding(Refuses refuses, List<Table> tables, String line, boolean isNote) {
    /** Each level also refuses the requests of the levels below it. */
    enum Refuses {
        ALWAYS,
        /** The client has asked for the check, as {@code create} does. */
        IF_ASKED,
        /** The client has said which tables it expects, as {@code create --from} does. */
        IF_NAMED,
        NEVER
    }

    private static final int NAMES_MAX = 20;

    Finding(Refuses refuses, List<Table> tables, String line) {
        this(refuses, tables, line, false);
    }

    static Finding note(String line) {
        return new Finding(Refuses.NEVER, List.of(), line, true);
    }

    static Finding of(Refuses refuses, String line) {
        return new Finding(refuses, List.of(), line);
    }

    static String names(List<Table> tables) {
        return tables.stream().limit(NAMES_MAX).map(Table::name).collect(Collectors.joining(", "))
                + (tables.size() > NAMES_MAX ? " and " + (tables.size() - NAMES_MAX) + " more" : "");
    }
}
