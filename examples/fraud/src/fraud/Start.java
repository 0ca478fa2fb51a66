/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

/** The moment from which a run counts its times, by the clock and by {@link System#nanoTime}. */
record Start(long epochMs, long nanos) {
    static Start in(long ms) {
        return new Start(System.currentTimeMillis() + ms, System.nanoTime() + ms * 1_000_000);
    }

    long nanosSince(long timeMs) {
        return System.nanoTime() - nanos - timeMs * 1_000_000;
    }

    /** The id of record number 0. It grows with the clock, so the records of an earlier run have numbers before the input's. */
    long firstId() {
        return epochMs * 1_000;
    }
}
