/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import java.util.Optional;

/** A port that no longer accepts connections. The node would still look healthy, so it stops, and can be restarted. */
public record ListenerFailure(String listener, String cause) implements CoordinatedShutdown.Reason {
    /** Begins the stop, unless the actor system is stopping already. Any thread may call it. */
    public void stopNode(ActorSystem<?> system) {
        var unused = CoordinatedShutdown.get(system).runAll(this);
    }

    /** Says in one line which listener or error has stopped this system, if one has. */
    public static Optional<String> describe(ActorSystem<?> system) {
        CoordinatedShutdown.Reason reason =
                CoordinatedShutdown.get(system).getShutdownReason().orElse(null);
        if (CoordinatedShutdown.actorSystemTerminateReason().equals(reason)) {
            return Optional.of("its actor system was terminated; look for a fatal error above");
        }
        return reason instanceof ListenerFailure failure
                ? Optional.of(failure.listener + " has failed: " + failure.cause)
                : Optional.empty();
    }
}
