/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

/** What a table lacks for a record. Other records will need it too, so it is no reason to refuse this one. */
sealed interface Misfit {
    record MissingColumn(String field) implements Misfit {}

    /** An update or a delete cannot find its row. */
    record MissingKey() implements Misfit {}

    /** A value is of another kind than its column. */
    record OtherType(Column column, String reason) implements Misfit {}

    /**
     * A value needs a wider type.
     *
     * @param type null if the database has none
     * @param rounds whether the database would change the value, instead of refusing it
     */
    record Narrow(Column column, String type, boolean rounds) implements Misfit {}
}
