/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

/** What one client has used of one quota. Any thread. */
sealed interface Usage permits RateWindow, TokenBucket {
    /** Counts the amount, and returns the pause in milliseconds after which the client is within the rate again. */
    int add(double amount, double rate, long nowMs);

    /** Whether a new counter would give the same results. */
    boolean isIdle(long nowMs);
}
