/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

/**
 * A record as it will be stored.
 *
 * @param hour of its timestamp, counted from 1970
 * @param json ends with a line break
 */
record Line(long offset, long hour, byte[] json) {
    private static final int OVERHEAD_BYTES = 64;

    long heapBytes() {
        return (long) json.length + OVERHEAD_BYTES;
    }
}
