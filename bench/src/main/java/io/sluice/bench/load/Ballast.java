/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import java.util.concurrent.locks.LockSupport;

/**
 * A Java agent that keeps so many MB of small objects alive in a node, and replaces them little by little, as the states of groups, producers and
 * transactions are replaced. The collector must therefore clean a large old generation again and again. It begins when the JVM is 20 s old.
 */
public final class Ballast {
    private static final int OBJECT_BYTES = 256;
    /** Such an object is an array with a header of 16 bytes. */
    private static final int LONGS = (OBJECT_BYTES - 16) / Long.BYTES;

    private static final int OBJECTS_PER_MB = (1 << 20) / OBJECT_BYTES;
    private static final long DELAY_NS = 20_000_000_000L;
    private static final long PAUSE_PER_MB_NS = 4_000_000;

    private Ballast() {}

    /** Entry point. */
    public static void premain(String megabytes) {
        var thread = new Thread(() -> churn(new long[Integer.parseInt(megabytes)][][]), "ballast");
        thread.setDaemon(true);
        thread.start();
    }

    private static void churn(long[][][] live) {
        LockSupport.parkNanos(DELAY_NS);
        for (int next = 0; !Thread.interrupted(); next = (next + 1) % live.length) {
            live[next] = new long[OBJECTS_PER_MB][LONGS];
            LockSupport.parkNanos(PAUSE_PER_MB_NS);
        }
    }
}
