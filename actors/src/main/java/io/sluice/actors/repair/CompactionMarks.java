/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

/**
 * How far a replica has compacted.
 *
 * @param cleanedBefore no record is left that one below this offset has replaced or aborted
 * @param purgedBefore tombstones and markers below this offset may be gone
 */
public record CompactionMarks(long cleanedBefore, long purgedBefore) {
    public static final CompactionMarks NONE = new CompactionMarks(0, 0);
}
