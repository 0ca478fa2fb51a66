/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import akka.event.EventStream;
import akka.remote.FailureDetector;
import akka.remote.PhiAccrualFailureDetector;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Akka's failure detector, and besides:
 *
 * <ul>
 *   <li>A node whose port refuses connections is gone at once, without waiting for the heartbeats to be missed.
 *   <li>Silence counts only while this node is awake itself ({@link WakingTime}).
 *   <li>A node that has come only just is not gone for its silence: starting is hard work. It counts as such for the start pause at most, and not once it is
 *       known to be older ({@link Newcomers}).
 * </ul>
 *
 * <p>Akka makes one for each run of a peer, when it begins to listen to it.
 */
public final class PortAwareFailureDetector extends PhiAccrualFailureDetector {
    private final FailureDetector.Clock waking;
    private final long startPauseMs;
    private volatile boolean refused;
    private volatile boolean settled;

    /** As Akka makes it. */
    public PortAwareFailureDetector(Config config, EventStream events) {
        this(config, events, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    PortAwareFailureDetector(Config config, EventStream events, LongSupplier realMs) {
        this(config, events, new WakingClock(realMs));
    }

    private PortAwareFailureDetector(Config config, EventStream events, FailureDetector.Clock waking) {
        super(
                config.getDouble("threshold"),
                config.getInt("max-sample-size"),
                duration(config, "min-std-deviation"),
                duration(config, "acceptable-heartbeat-pause"),
                duration(config, "heartbeat-interval"),
                Option.apply(events),
                waking);
        this.waking = waking;
        this.startPauseMs = config.getDuration("start-pause").toMillis();
    }

    private static FiniteDuration duration(Config config, String key) {
        Duration duration = config.getDuration(key);
        return FiniteDuration.apply(duration.toMillis(), TimeUnit.MILLISECONDS);
    }

    void refused(boolean now) {
        refused = now;
    }

    /** Whether the peer is known to be past its start pause. */
    void settled(boolean now) {
        settled = now;
    }

    @Override
    public boolean isAvailable() {
        return !refused && (super.isAvailable() || (!settled && waking.apply$mcJ$sp() < startPauseMs));
    }

    private static final class WakingClock extends FailureDetector.Clock {
        private final LongSupplier realMs;
        private final WakingTime time;

        WakingClock(LongSupplier realMs) {
            this.realMs = realMs;
            this.time = new WakingTime(realMs.getAsLong());
        }

        @Override
        public long apply$mcJ$sp() {
            return time.at(realMs.getAsLong());
        }

        @Override
        public Object apply() {
            return apply$mcJ$sp();
        }
    }
}
