/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

/**
 * When the records of a stream are due, in milliseconds from the start of the run. Records with negative numbers lie before the
 * start. They are sent at once, so there is at most one for each millisecond.
 */
record Schedule(int perSecond) {
    long time(long number) {
        return Math.floorDiv(number * 1000, rate(number));
    }

    /** The number of the first record at or after this time. */
    long first(long time) {
        return -Math.floorDiv(-time * rate(time), 1000);
    }

    private int rate(long position) {
        return position < 0 ? Math.min(perSecond, 1000) : perSecond;
    }
}
