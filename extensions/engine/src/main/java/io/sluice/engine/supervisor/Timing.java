/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

/**
 * The time limits of a supervisor.
 *
 * @param idleMs an engine stops after so long without a need or a request
 * @param startMs a child that is not ready by then is killed
 * @param probeMs the interval of probes
 * @param silenceMs a child that answers no probe for so long is killed
 * @param stopMs a child that has not ended so long after it was asked to is killed
 * @param firstDelayMs before a crashed child is started again; it doubles with each crash
 * @param healthyMs a child that has run for so long gets the first delay again
 * @param requestMs a request waits at most so long for a start
 */
public record Timing(
        long idleMs,
        long startMs,
        long probeMs,
        long silenceMs,
        long stopMs,
        long firstDelayMs,
        long maxDelayMs,
        long healthyMs,
        long requestMs) {

    /** The limits that docs/internals/engines.md describes. */
    public static Timing standard(long idleMs) {
        return new Timing(idleMs, 180_000, 2_000, 60_000, 15_000, 1_000, 60_000, 600_000, 30_000);
    }
}
