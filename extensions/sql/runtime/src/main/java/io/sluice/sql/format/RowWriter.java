/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import io.sluice.sql.type.RowException;

/** Writes a key or a value. One thread uses it. */
@FunctionalInterface
public interface RowWriter {
    /**
     * Writes the columns that the row has from {@code offset} on.
     *
     * @return null if the only column is bare and null
     * @throws RowException if a value does not fit the format or the schema
     */
    byte[] write(Object[] row, int offset);
}
