/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;

/** The actor of a {@link RequestRelay}. It receives the envelopes of other nodes and checks the timeouts. */
final class RelayInbox extends AbstractOnMessageBehavior<RelayInbox.Command> {
    static final Duration TICK = Duration.ofMillis(200);

    sealed interface Command permits Envelope, BrokerGone, StartTimer, Tick {}

    record BrokerGone(int broker) implements Command {}

    /** Requests are waiting: check their timeouts once, after {@link #TICK}. An idle relay has no timer. */
    enum StartTimer implements Command {
        INSTANCE
    }

    private enum Tick implements Command {
        INSTANCE
    }

    private final TimerScheduler<Command> timers;
    private final RequestRelay<?, ?> relay;
    private final ServedRequests<?, ?> served;

    private RelayInbox(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            RequestRelay<?, ?> relay,
            ServedRequests<?, ?> served) {
        super(context);
        this.timers = timers;
        this.relay = relay;
        this.served = served;
    }

    static Behavior<Command> create(RequestRelay<?, ?> relay, ServedRequests<?, ?> served) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new RelayInbox(context, timers, relay, served)));
    }

    @Override
    public Behavior<Command> onMessage(Command message) {
        if (message instanceof Envelope.Bundle bundle) {
            bundle.parts().forEach(this::onMessage);
        } else if (message instanceof Envelope.Question question) {
            served.serve(question);
        } else if (message instanceof Envelope.Answer answer) {
            relay.answered(answer);
        } else if (message instanceof Envelope.Chunk chunk) {
            relay.received(chunk);
        } else if (message instanceof Envelope.Cancel cancel) {
            served.cancel(cancel);
        } else if (message instanceof BrokerGone gone) {
            relay.brokerGone(gone.broker());
            served.brokerGone(gone.broker());
        } else if (message instanceof StartTimer) {
            timers.startSingleTimer(Tick.INSTANCE, TICK);
        } else {
            relay.tick();
        }
        return this;
    }

    @Override
    public Behavior<Command> onSignal(Signal signal) {
        if (signal == PostStop.instance()) {
            relay.stop();
        }
        return this;
    }
}
