/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.stream.FlowShape;
import akka.stream.stage.AsyncCallback;
import akka.util.ByteString;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Grant;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.Subject;
import io.sluice.http.socket.frame.FrameCodec;
import io.sluice.http.socket.frame.FrameException;
import io.sluice.http.socket.frame.ServerFrame;
import io.sluice.http.socket.wire.CloseCode;
import io.sluice.security.quota.QuotaType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A WebSocket under its client's session and quotas. While the session is expired, the client's frames wait and no records are sent. */
abstract class GuardedLogic extends WireLogic {
    /** A longer pause is taken in steps, so that a changed quota applies soon. */
    private static final int MAX_PAUSE_MS = 1_000;

    /** The frames that wait for a new session may take this many times the size of the largest frame. */
    private static final int DEFERRED_FACTOR = 5;

    private static final int FRAME_OVERHEAD_BYTES = 32;

    private final Sockets sockets;
    private final FrameCodec codec;
    private final SocketLogin login;
    private final long maxDeferredBytes;
    private final Set<QuotaType> exceeded = EnumSet.noneOf(QuotaType.class);
    private final List<byte[]> deferred = new ArrayList<>();
    private long deferredBytes;
    private Runnable unwatch = () -> {};
    private Runnable release = () -> {};

    GuardedLogic(
            FlowShape<ByteString, ByteString> shape,
            Sockets sockets,
            FrameCodec codec,
            int maxMessageBytes,
            Caller caller) {
        super(shape, sockets, codec.format(), maxMessageBytes, caller);
        this.sockets = sockets;
        this.codec = codec;
        this.login = sockets.logins().open(caller);
        this.maxDeferredBytes = (long) DEFERRED_FACTOR * maxMessageBytes;
    }

    /** A message of a client with a valid session. */
    abstract void onFrame(byte[] message) throws FrameException;

    abstract void onMalformed(FrameException malformed);

    /** Carries out what was decided since the last call. */
    abstract void performEffects();

    void onRightsChanged() {}

    /** The client has replaced its grant with a different one. No record has been sent since. */
    void onGrantChanged(Grant before, Grant now) {}

    final Caller caller() {
        return login.caller();
    }

    final boolean maySendRecords() {
        return !login.isPaused() && !exceeded.contains(QuotaType.FETCH);
    }

    /** Counts usage, and pauses the socket while the client is over its quota. */
    final void charge(QuotaType type, long amount) {
        int pauseMs = caller().charge(type, amount);
        if (pauseMs > 0 && exceeded.add(type)) {
            scheduleOnce(type, Duration.ofMillis(Math.min(pauseMs, MAX_PAUSE_MS)));
        }
    }

    @Override
    boolean wantsMore() {
        return !exceeded.contains(QuotaType.PRODUCE) && !exceeded.contains(QuotaType.REQUEST);
    }

    @Override
    public void preStart() {
        if (!caller().isPermanent()) {
            AsyncCallback<SocketLogin> due = createAsyncCallback(same -> step());
            unwatch = sockets.logins().watch(login, due::invoke, materializer());
        }
        try {
            caller().subject().ifPresent(subject -> release = subject.acquire(Subject.Limit.CONNECTIONS));
        } catch (ProblemException takenSinceTheHandshake) {
            close(
                    CloseCode.TRY_AGAIN_LATER.code(),
                    "too many connections (" + Subject.Limit.CONNECTIONS.setting() + ")");
        }
        super.preStart();
    }

    @Override
    public void postStop() {
        unwatch.run();
        release.run();
        super.postStop();
    }

    @Override
    void onOtherTimer(Object timer) {
        QuotaType type = (QuotaType) timer;
        exceeded.remove(type);
        charge(type, 0);
        step();
    }

    @Override
    final void perform() {
        review();
        performEffects();
    }

    private void review() {
        if (!login.isDue() || isClosing()) {
            return;
        }
        if (login.isOver()) {
            endSession();
            return;
        }
        login.warning().ifPresent(warning -> send(codec.write(warning)));
        if (login.rightsChanged()) {
            onRightsChanged();
        }
    }

    /** The client may have new credentials. If not, its next handshake fails with a clear error. */
    private void endSession() {
        String reason = "the session has ended: log in again";
        send(codec.write(new ServerFrame.Bye(reason, true, List.of())));
        close(CloseCode.POLICY_VIOLATION.code(), reason);
    }

    @Override
    final void onMessage(byte[] message) {
        review();
        if (isClosing()) {
            return;
        }
        if (login.isPaused()) {
            codec.readTicket(message).ifPresentOrElse(this::authenticate, () -> defer(message));
        } else {
            caller().timed(Runnable::run).execute(() -> handle(message));
        }
        charge(QuotaType.REQUEST, 0);
    }

    private void handle(byte[] message) {
        try {
            onFrame(message);
        } catch (FrameException e) {
            // Tried last, so that ordinary frames are parsed only once.
            codec.readTicket(message).ifPresentOrElse(this::authenticate, () -> onMalformed(e));
        }
        performEffects();
    }

    /** The socket is still read, because the {@code authenticate} frame is behind these. */
    private void defer(byte[] message) {
        deferred.add(message);
        deferredBytes += message.length + FRAME_OVERHEAD_BYTES;
        if (deferredBytes > maxDeferredBytes) {
            endSession();
        }
    }

    private void authenticate(String ticket) {
        Optional<Grant> before = caller().grant();
        send(codec.write(login.authenticate(ticket)));
        if (!before.equals(caller().grant())) {
            onGrantChanged(before.orElseThrow(), caller().grant().orElseThrow());
            performEffects();
        }
        if (!login.isPaused()) {
            List<byte[]> waited = List.copyOf(deferred);
            deferred.clear();
            deferredBytes = 0;
            waited.forEach(this::onMessage);
        }
    }
}
