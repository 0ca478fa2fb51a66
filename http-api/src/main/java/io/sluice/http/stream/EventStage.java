/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.RefusedStreams;
import io.sluice.security.quota.QuotaType;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Turns the events of one subscription into the bytes of its stream, with an opening, heartbeats and a last problem.
 *
 * <p>Akka's operators for these steps each fetch an element ahead, and a stalled client would keep them all in memory.
 * This stage asks for an event only when it can pass the bytes on.
 */
final class EventStage extends GraphStage<FlowShape<SubscriptionEvent, ByteString>> {
    /** A stream that skips ids sends one when it has had no record for so long. */
    private static final Duration ID_PAUSE = Duration.ofMillis(100);

    private enum Timer {
        HEARTBEAT,
        ID,
        QUOTA
    }

    private final Inlet<SubscriptionEvent> in = Inlet.create("events.in");
    private final Outlet<ByteString> out = Outlet.create("events.out");
    private final FlowShape<SubscriptionEvent, ByteString> shape = FlowShape.of(in, out);
    private final StreamQuery query;
    private final Caller caller;
    private final String path;
    private final Duration heartbeat;
    private final Supplier<SubscriptionControl> started;

    /** @param started the subscription, which must have started before the first demand */
    EventStage(
            StreamQuery query, Caller caller, String path, Duration heartbeat, Supplier<SubscriptionControl> started) {
        this.query = query;
        this.caller = caller;
        this.path = path;
        this.heartbeat = heartbeat;
        this.started = started;
    }

    @Override
    public FlowShape<SubscriptionEvent, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        /** Null until the first demand. */
        private StreamWriter writer;

        /** This is what a heartbeat or a quota has kept from being passed on at once. */
        private ByteString unsent = ByteString.emptyByteString();

        private Problem failure;
        private boolean awaitsEnds;
        private boolean throttled;
        private boolean ended;
        private long sentAtNanos;

        Logic() {
            super(shape);
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPull() {
                    if (writer == null) {
                        open();
                    }
                    step();
                }

                @Override
                public void onPush() {
                    write(writer.write(grab(in)));
                }

                @Override
                public void onUpstreamFinish() {
                    ended = true;
                    step();
                }

                @Override
                public void onUpstreamFailure(Throwable cause) {
                    failed(cause);
                }
            });
        }

        private void open() {
            SubscriptionControl control = started.get();
            writer = new StreamWriter(
                    query, control.started().toCompletableFuture().resultNow());
            sentAtNanos = System.nanoTime();
            push(out, writer.opening());
            scheduleOnce(Timer.HEARTBEAT, heartbeat);
            // The ends come before the events, so that caught_up follows the very event that reaches them.
            awaitsEnds = query.caughtUp() && failure == null;
            if (awaitsEnds) {
                AsyncCallback<Runnable> onStream = createAsyncCallback(Runnable::run);
                control.ends()
                        .whenComplete((ends, unknown) -> onStream.invoke(() -> {
                            awaitsEnds = false;
                            if (unknown != null) {
                                failed(unknown instanceof CompletionException ? unknown.getCause() : unknown);
                            } else if (!ended) {
                                write(writer.endsAt(ends));
                            }
                        }));
            }
        }

        private void write(ByteString bytes) {
            unsent = unsent.concat(bytes);
            if (writer.isDone()) {
                end();
            }
            step();
        }

        private void failed(Throwable cause) {
            if (ended) {
                return;
            }
            switch (cause) {
                case ProblemException refused -> endWith(refused.problem());
                // The problem of an evicted stream would wait behind the bytes whose memory is needed.
                case SubscriptionException known
                when known.code() != SubscriptionException.Code.EVICTED -> endWith(StreamProblems.of(known));
                default -> failStage(cause);
            }
        }

        private void endWith(Problem problem) {
            failure = problem;
            end();
            step();
        }

        private void end() {
            ended = true;
            cancel(in);
        }

        private void step() {
            if (isAvailable(out) && !throttled) {
                if (unsent.isEmpty() && failure != null) {
                    RefusedStreams.log(caller, failure);
                    unsent = writer.problem(failure, path);
                    failure = null;
                }
                if (unsent.nonEmpty()) {
                    send();
                } else if (!ended && !awaitsEnds && !hasBeenPulled(in)) {
                    pull(in);
                }
            }
            if (ended && writer != null && unsent.isEmpty() && failure == null) {
                completeStage();
            }
        }

        private void send() {
            int pauseMs = caller.charge(QuotaType.FETCH, unsent.size());
            throttled = pauseMs > 0;
            if (throttled) {
                scheduleOnce(Timer.QUOTA, Duration.ofMillis(pauseMs));
            }
            if (writer.owesId() && !isTimerActive(Timer.ID)) {
                scheduleOnce(Timer.ID, ID_PAUSE);
            }
            sentAtNanos = System.nanoTime();
            push(out, unsent);
            unsent = ByteString.emptyByteString();
        }

        @Override
        public void onTimer(Object timer) {
            if (timer == Timer.QUOTA) {
                throttled = false;
            } else if (timer == Timer.ID) {
                if (writer.owesId() && isDue(Timer.ID, ID_PAUSE)) {
                    unsent = unsent.concat(writer.pendingId());
                }
            } else if (isDue(Timer.HEARTBEAT, heartbeat)) {
                scheduleOnce(Timer.HEARTBEAT, heartbeat);
                if (isAvailable(out) && unsent.isEmpty()) {
                    push(out, writer.heartbeat());
                }
            }
            step();
        }

        /** Whether nothing was sent for so long. If not, the timer is set to the time that is left. */
        private boolean isDue(Timer timer, Duration silence) {
            Duration left = silence.minusNanos(System.nanoTime() - sentAtNanos);
            if (left.isPositive()) {
                scheduleOnce(timer, left);
            }
            return !left.isPositive();
        }
    }
}
