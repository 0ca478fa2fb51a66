/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Sink;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Tells the readers of a topic where its logs start, because retention and purges write no tombstones. Thread-safe. */
final class LogStarts {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private static final class Watch {
        final Set<Consumer<Positions>> readers = new HashSet<>();
        Positions known = Positions.EMPTY;
    }

    private final Subscriptions log;
    private final ActorSystem<?> system;
    private final Map<String, Watch> watches = new HashMap<>();

    LogStarts(Subscriptions log, ActorSystem<?> system) {
        this.log = log;
        this.system = system;
    }

    /** @param reader is told the starts whenever they have moved. It must not block */
    synchronized void watch(String topic, Consumer<Positions> reader) {
        if (!watches.containsKey(topic)) {
            watches.put(topic, new Watch());
            lookLater(topic);
        }
        Watch watch = watches.get(topic);
        watch.readers.add(reader);
        reader.accept(watch.known);
    }

    synchronized void forget(Collection<String> topics, Consumer<Positions> reader) {
        topics.forEach(topic -> watches.get(topic).readers.remove(reader));
    }

    private void lookLater(String topic) {
        system.scheduler().scheduleOnce(INTERVAL, () -> look(topic), system.executionContext());
    }

    /** The subscription gets no demand, so it reads nothing. */
    private void look(String topic) {
        SubscriptionControl control = log.subscribe(SubscriptionRequest.of(StartPosition.earliest(), topic))
                .to(Sink.never())
                .run(system);
        control.started().whenComplete((starts, failure) -> {
            control.stop();
            found(topic, starts);
        });
    }

    /** @param starts null if they are not known now */
    private synchronized void found(String topic, Positions starts) {
        Watch watch = watches.get(topic);
        if (watch.readers.isEmpty()) {
            watches.remove(topic);
            return;
        }
        if (starts != null && !starts.equals(watch.known)) {
            watch.known = starts;
            watch.readers.forEach(reader -> reader.accept(starts));
        }
        lookLater(topic);
    }
}
