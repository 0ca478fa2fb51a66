/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import java.util.Optional;

/** The state of a persistent query as users see it, and why it does not run or does not advance. */
public record Status(String state, Optional<String> reason) {
    static final Status STARTING = new Status("starting", Optional.empty());
    static final Status RUNNING = new Status("running", Optional.empty());

    /** Whether it is paused, has stopped or has failed. */
    public boolean isHalted() {
        return !state.equals(RUNNING.state) && !state.equals(STARTING.state);
    }

    public boolean isStalled() {
        return state.equals(RUNNING.state) && reason.isPresent();
    }
}
