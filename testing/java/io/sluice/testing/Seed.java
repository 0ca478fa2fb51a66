/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

/** The seed of all random input. It is fixed, so that a change is not rejected for an older bug. {@code -Dsluice.seed=N} selects another. */
public final class Seed {
    private static final long FIXED = 1;

    private Seed() {}

    public static long get() {
        return Long.parseLong(System.getProperty("sluice.seed", Long.toString(FIXED)));
    }
}
