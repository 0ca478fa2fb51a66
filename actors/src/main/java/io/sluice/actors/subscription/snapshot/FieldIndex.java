/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RequiredValues;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The hash of one field for each of the first rows of a table. A search compares four bytes for a row, and neither
 * touches nor parses it. The reader's filter refuses what only has the same hash. Not thread-safe.
 */
final class FieldIndex {
    /** Rows that are parsed in one step, so that other readers get their turn. */
    private static final int STEP_BYTES = 256 << 10;

    private final RecordField field;
    private int[] hashes = new int[0];
    private int size;

    FieldIndex(RecordField field) {
        this.field = field;
    }

    static int[] sortedHashes(RequiredValues required) {
        return IntStream.concat(
                        required.values().stream().mapToInt(Objects::hashCode),
                        IntStream.of(RecordField.UNKNOWN.hashCode()))
                .sorted()
                .toArray();
    }

    /** Covers some more rows, and returns how many it covers now. */
    int extend(List<Row> rows) {
        if (hashes.length < rows.size()) {
            hashes = Arrays.copyOf(hashes, rows.size() + rows.size() / 8);
        }
        for (long bytes = 0; size < rows.size() && bytes < STEP_BYTES; size++) {
            Row row = rows.get(size);
            hashes[size] = Objects.hashCode(field.valueOf(row.toRecord()));
            bytes += row.sizeInBytes();
        }
        return size;
    }

    /** The first row in [from, to) that has one of the hashes, or else {@code to}. */
    int find(int[] sortedHashes, int from, int to) {
        // One bit for each wanted hash spares most rows the search, whose branches cannot be predicted.
        long bits = 0;
        for (int hash : sortedHashes) {
            bits |= 1L << hash;
        }
        for (int row = from; row < to; row++) {
            if ((bits & (1L << hashes[row])) != 0 && Arrays.binarySearch(sortedHashes, hashes[row]) >= 0) {
                return row;
            }
        }
        return to;
    }

    /** Follows the table, which has removed all other rows. */
    void retain(BitSet rows) {
        hashes = rows.get(0, size).stream().map(row -> hashes[row]).toArray();
        size = hashes.length;
    }

    long sizeInBytes() {
        return (long) hashes.length * Integer.BYTES;
    }
}
