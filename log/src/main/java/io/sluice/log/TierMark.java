/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

/**
 * What a replica knows to be in the object store. It may be behind the store, but never ahead of it.
 *
 * @param generation see {@link TierConfig}; 0 if the log is not tiered
 * @param endOffset the tiered end: every record below it is in the store, or was deleted
 * @param bytes of the batches in the store
 */
public record TierMark(int generation, long endOffset, long bytes) {
    public static final TierMark NONE = new TierMark(0, 0, 0);

    public boolean isTiered() {
        return generation > 0;
    }
}
