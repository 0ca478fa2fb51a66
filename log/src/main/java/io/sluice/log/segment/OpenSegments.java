/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Bounds how many segment files a node keeps open ({@code sluice.log.open.segments.max}): the one that was not used for
 * longest (second chance) is closed, and opened again when it is needed. Files in use by a slice stay open beyond the
 * bound until the slice is released. Thread-safe.
 */
public final class OpenSegments {
    private final int max;
    private final Set<SegmentHandle> open = new LinkedHashSet<>();
    private long closedForRoom;
    private int reserved;

    /** @param max files kept open */
    public OpenSegments(int max) {
        if (max < 1) {
            throw new IllegalArgumentException("sluice.log.open.segments.max must be at least 1: " + max);
        }
        this.max = max;
    }

    /** Files open now, not counting those that only slices hold. */
    public synchronized int count() {
        return open.size();
    }

    /** How often a file was closed because the limit was reached. */
    public synchronized long closedForRoom() {
        return closedForRoom;
    }

    /** Counts a file that a backup holds open. Such files may take half of the bound. */
    public synchronized void reserve() throws IOException {
        if (reserved >= max / 2) {
            throw new IOException("cannot create hard links in the data folder, and a backup may hold only " + max / 2
                    + " segments open instead. Raise sluice.log.open.segments.max");
        }
        reserved++;
    }

    public synchronized void unreserve() {
        reserved--;
    }

    synchronized void opened(SegmentHandle handle) {
        open.add(handle);
        int chances = open.size();
        while (open.size() > max - reserved) {
            SegmentHandle oldest = open.iterator().next();
            open.remove(oldest);
            if (oldest.wasUsedSinceAsked() && chances-- > 0) {
                open.add(oldest);
            } else {
                closedForRoom++;
                oldest.letGo();
            }
        }
    }

    synchronized void closed(SegmentHandle handle) {
        open.remove(handle);
    }
}
