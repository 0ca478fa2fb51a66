/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import io.sluice.http.route.Caller;
import io.sluice.http.route.ProblemException;
import io.sluice.http.socket.frame.FrameError;
import io.sluice.http.socket.frame.ServerFrame;
import io.sluice.security.identity.Identity;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The session of a WebSocket, which may end long before the socket does. Only {@link #isDue} may be called from another thread.
 *
 * <pre>
 *           near the end              at the end           after the grace period
 *   valid --------------> warned ----------------> paused ------------------------> over
 *     ^      authenticate   |                        |
 *     +---------------------+------------------------+
 * </pre>
 */
final class SocketLogin {
    private static final long WARNING_MS = 30_000;
    private static final long MIN_REPEAT_MS = 1_000;

    private final InstantSource clock;
    private final long graceMs;
    private volatile Caller caller;
    private volatile Object judged;
    private volatile long warnAtMs;
    private boolean paused;

    SocketLogin(Caller caller, InstantSource clock, long graceMs) {
        this.clock = clock;
        this.graceMs = graceMs;
        this.judged = caller.access().version();
        begin(caller);
    }

    /** A short session is warned halfway, or its client would do nothing but renew it. */
    private void begin(Caller current) {
        caller = current;
        paused = false;
        long end = endMs();
        long nowMs = clock.millis();
        warnAtMs = end == Identity.NEVER ? Long.MAX_VALUE : Math.max(end - WARNING_MS, nextWarning(nowMs));
    }

    private long nextWarning(long nowMs) {
        long left = endMs() - nowMs;
        long next = nowMs + Math.max(MIN_REPEAT_MS, Math.min(Math.abs(left), WARNING_MS) / 2);
        return Math.min(next, paused ? endMs() + graceMs : endMs());
    }

    private long endMs() {
        return caller.identity().expiresAtMs();
    }

    Caller caller() {
        return caller;
    }

    /** Whether the socket must call {@link #isOver}, {@link #warning} and {@link #rightsChanged}. */
    boolean isDue() {
        Caller current = caller;
        return !current.isPermanent()
                && (clock.millis() >= warnAtMs
                        || !judged.equals(current.access().version())
                        || current.isRevoked());
    }

    boolean isOver() {
        return caller.isRevoked() || (endMs() != Identity.NEVER && clock.millis() - endMs() >= graceMs);
    }

    boolean isPaused() {
        return paused;
    }

    /** The warning is repeated, so a client needs no retries of its own. */
    Optional<ServerFrame> warning() {
        long nowMs = clock.millis();
        if (nowMs < warnAtMs) {
            return Optional.empty();
        }
        paused = nowMs >= endMs();
        warnAtMs = nextWarning(nowMs);
        return Optional.of(new ServerFrame.Expiring(Math.max(0, endMs() - nowMs)));
    }

    /** True once after each change of the ACLs. */
    boolean rightsChanged() {
        Object before = judged;
        judged = caller.access().version();
        return !before.equals(judged);
    }

    /** Returns the answer to an {@code authenticate} frame. */
    ServerFrame authenticate(String ticket) {
        try {
            begin(caller.renew(ticket));
            return new ServerFrame.Authenticated();
        } catch (ProblemException refused) {
            return new ServerFrame.Error(
                    null, FrameError.UNAUTHORIZED.name(), refused.problem().detail(), false);
        }
    }
}
