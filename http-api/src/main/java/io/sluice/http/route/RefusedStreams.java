/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

/** Logs why a stream has ended with a problem, which its status 200 does not tell. */
public final class RefusedStreams {
    private RefusedStreams() {}

    public static void log(Caller caller, Problem problem) {
        if (!problem.kind().isRoutine()) {
            log(caller, problem.kind(), problem.forLog());
        }
    }

    /** Returns the failure. */
    static Throwable logged(Caller caller, Throwable failure) {
        if (failure instanceof ProblemException refused) {
            log(caller, refused.problem());
        } else {
            log(caller, failure.getClass(), failure.getMessage());
        }
        return failure;
    }

    private static void log(Caller caller, Object cause, String reason) {
        caller.access()
                .refusals()
                .warn(
                        cause,
                        () -> "Ending the stream of " + caller.action() + " from " + caller.address() + ": " + reason);
    }
}
