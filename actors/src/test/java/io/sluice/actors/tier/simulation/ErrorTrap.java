/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.simulation.Violation;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** The log of a replica's tiering. The simulated store damages nothing, so the only true error is that of a deposed leader. */
final class ErrorTrap extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;

    private final transient Simulation simulation;
    private final transient SimulatedReplica replica;

    ErrorTrap(Simulation simulation, SimulatedReplica replica) {
        this.simulation = simulation;
        this.replica = replica;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
        String line = MessageFormatter.basicArrayFormat(pattern, arguments);
        simulation.world.note("   ", replica, "logs", line);
        Violation.unless(
                level != Level.ERROR || simulation.bucket.manifest().epoch() > replica.epoch,
                "%s logs an error: %s",
                replica,
                line);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return true;
    }

    @Override
    public boolean isDebugEnabled() {
        return true;
    }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
