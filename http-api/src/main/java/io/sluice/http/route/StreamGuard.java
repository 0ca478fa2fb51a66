/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import akka.NotUsed;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.javadsl.Flow;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaType;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;

/** Applies a client's session, rights and quotas to a stream that outlives the checks of its request. It never holds an element. */
public final class StreamGuard<T> extends GraphStage<FlowShape<T, T>> {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private enum Timeout {
        CHECK,
        RESUME
    }

    private final Inlet<T> in = Inlet.create("guard.in");
    private final Outlet<T> out = Outlet.create("guard.out");
    private final FlowShape<T, T> shape = FlowShape.of(in, out);

    /** Null if there is nothing to check. */
    private final Runnable check;

    private final ToIntFunction<T> pauseMs;

    private StreamGuard(Runnable check, ToIntFunction<T> pauseMs) {
        this.check = check;
        this.pauseMs = pauseMs;
    }

    /**
     * Fails with a {@link ProblemException} when the session ends or the right is lost. It checks before each element, and
     * once a second. It logs these problems, and those of its source.
     */
    public static <T> Flow<T, T, NotUsed> requiring(Caller caller, Operation operation, List<Resource> resources) {
        return StreamGuard.<T>rights(caller, operation, resources)
                .mapError(Throwable.class, failure -> RefusedStreams.logged(caller, failure));
    }

    /** The same checks, for a stream that logs its problems itself. */
    public static <T> Flow<T, T, NotUsed> rights(Caller caller, Operation operation, List<Resource> resources) {
        if (caller.isPermanent()) {
            return Flow.create();
        }
        return checking(() -> {
            caller.requireSession();
            for (Resource resource : resources) {
                // Only the denial belongs in the audit log.
                if (!caller.may(operation, resource)) {
                    caller.require(operation, resource);
                }
            }
        });
    }

    /** Runs {@code check} before each element and once a second, and fails with its {@link ProblemException}. */
    public static <T> Flow<T, T, NotUsed> checking(Runnable check) {
        return Flow.fromGraph(new StreamGuard<T>(check, element -> 0));
    }

    /** Counts bytes against a quota, and requests no more while the client is over it. */
    public static Flow<ByteString, ByteString, NotUsed> throttled(Caller caller, QuotaType type) {
        return Flow.fromGraph(new StreamGuard<ByteString>(null, bytes -> caller.charge(type, bytes.size())));
    }

    @Override
    public FlowShape<T, T> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        private boolean paused;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    pass(grab(in));
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    if (!paused) {
                        pull(in);
                    }
                }
            });
        }

        @Override
        public void preStart() {
            if (check != null) {
                scheduleWithFixedDelay(Timeout.CHECK, CHECK_INTERVAL, CHECK_INTERVAL);
            }
        }

        private void pass(T element) {
            if (isAllowed()) {
                int pause = pauseMs.applyAsInt(element);
                paused = pause > 0;
                if (paused) {
                    scheduleOnce(Timeout.RESUME, Duration.ofMillis(pause));
                }
                push(out, element);
            }
        }

        @Override
        public void onTimer(Object timeout) {
            if (isAllowed() && timeout == Timeout.RESUME) {
                paused = false;
                if (isAvailable(out)) {
                    pull(in);
                }
            }
        }

        /** Fails the stream if not. Akka would log an exception that a handler throws. */
        private boolean isAllowed() {
            try {
                if (check != null) {
                    check.run();
                }
                return true;
            } catch (ProblemException denied) {
                failStage(denied);
                return false;
            }
        }
    }
}
