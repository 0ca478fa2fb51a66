/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import io.sluice.sql.type.RowException;

/** Reads a key or a value. One thread uses it. */
@FunctionalInterface
public interface RowReader {
    /**
     * Puts the columns into the row, from {@code offset} on. Those places are null before the call.
     *
     * @param data never null
     * @return false if the data stands for a null key or value, as JSON's {@code null} does
     * @throws RowException if the data cannot be read
     */
    boolean read(byte[] data, Object[] row, int offset);
}
