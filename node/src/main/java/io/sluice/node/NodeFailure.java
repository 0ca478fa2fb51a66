/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import java.util.Optional;

/** A port that accepts no connections, or an actor that the node needs, has failed. The node would still look healthy, so it stops. */
public record NodeFailure(String part, String cause) implements CoordinatedShutdown.Reason {
    /** Begins the stop, unless the actor system is stopping already. Any thread may call it. */
    public void stopNode(ActorSystem<?> system) {
        var unused = CoordinatedShutdown.get(system).runAll(this);
    }

    /** Says in one line which part or error has stopped this system, if one has. */
    public static Optional<String> describe(ActorSystem<?> system) {
        CoordinatedShutdown.Reason reason =
                CoordinatedShutdown.get(system).getShutdownReason().orElse(null);
        if (CoordinatedShutdown.actorSystemTerminateReason().equals(reason)) {
            return Optional.of("its actor system was terminated; look for a fatal error above");
        }
        return reason instanceof NodeFailure failure
                ? Optional.of(failure.part + " has failed: " + failure.cause)
                : Optional.empty();
    }
}
