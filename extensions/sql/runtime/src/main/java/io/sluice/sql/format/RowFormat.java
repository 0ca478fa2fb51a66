/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import io.sluice.sql.SqlException;
import io.sluice.sql.type.Field;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** One format: which columns it can hold, and its readers and writers. */
public interface RowFormat {
    /** @throws SqlException if the format cannot hold these columns, or has no such option */
    void check(Layout layout);

    /** @param needed the columns that the query reads; the reader may leave the others null */
    RowReader reader(Layout layout, BitSet needed);

    RowWriter writer(Layout layout);

    /**
     * The writer for {@code INSERT ... VALUES}. It keeps to the subject's newest schema if that holds the columns.
     *
     * @param isExact whether it refuses a null that would read as a field's default
     */
    default RowWriter inserter(Layout layout, boolean isExact) {
        return writer(layout);
    }

    /**
     * The columns that the registered schema describes: the one with {@code SCHEMA_ID}, or else the subject's newest. A
     * bare key is named {@code ROWKEY}, and a bare value {@code ROWVAL}.
     *
     * @param layout without fields
     * @return empty if the format has no schemas, or the subject has none
     * @throws SqlException if the id is unknown, or the schema does not describe columns
     */
    default Optional<List<Field>> infer(Layout layout) {
        return Optional.empty();
    }

    /**
     * Registers the schema that the writer will use.
     *
     * @param replace true for the sink of a query; false leaves a subject alone that has a schema
     * @throws SqlException if the subject refuses the schema
     */
    default void register(Layout layout, boolean replace) {}
}
