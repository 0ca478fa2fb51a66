/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

/**
 * What a segment must contain.
 *
 * @param fingerprint the sum of {@link #fingerprintOf} over its batches, or {@link #UNKNOWN}. It protects their offsets,
 *     which no CRC covers. A segment has one only if its epochs agree with the log's history, which protects these
 */
public record Extent(long baseOffset, long endOffset, int sizeBytes, long fingerprint, boolean damaged) {
    public static final long UNKNOWN = Long.MIN_VALUE;

    /** Stands for a segment of which nothing is known. */
    public static Extent empty(long baseOffset) {
        return new Extent(baseOffset, baseOffset, 0, 0, false);
    }

    /** The values of neighbouring ranges add up to the value of their union. This is part of the storage format. */
    public static long fingerprintOf(long from, long to) {
        return mix(to) - mix(from);
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long offset) {
        long value = (offset ^ (offset >>> 30)) * 0xbf58476d1ce4e5b9L;
        value = (value ^ (value >>> 27)) * 0x94d049bb133111ebL;
        return value ^ (value >>> 31);
    }

    public boolean hasFingerprint() {
        return fingerprint != UNKNOWN;
    }

    /** Whether the log's history has the exact epoch of each batch. */
    public boolean hasKnownEpochs() {
        return hasFingerprint() || damaged;
    }

    /** Whether the batches are known to leave no offset out. */
    public boolean isDense() {
        return fingerprint == fingerprintOf(baseOffset, endOffset);
    }
}
