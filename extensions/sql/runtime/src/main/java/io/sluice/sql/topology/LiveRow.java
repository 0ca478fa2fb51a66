/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

/**
 * A change in the result of a live query.
 *
 * @param key identifies a row of a table, with its window; null for a stream
 * @param values of all columns. A deleted row has only those of its key
 */
public record LiveRow(byte[] key, Object[] values, boolean deleted) {}
