/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

/**
 * Names one attempt, so that its late messages can't affect the next.
 *
 * @param serial of the backup; it rises, whichever node coordinates
 */
record CutId(int coordinator, long serial, int attempt) {
    boolean isAfter(CutId other) {
        return serial == other.serial ? attempt > other.attempt : serial > other.serial;
    }
}
