/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import io.sluice.http.route.Caller;
import io.sluice.http.socket.frame.FrameError;
import io.sluice.http.socket.frame.ServerFrame;
import io.sluice.http.socket.wire.CloseCode;
import java.util.Set;
import java.util.function.Supplier;

/** Logs the frames that tell a client of a refusal or a loss, and the closes that have such a cause. */
record SocketRefusals(Caller caller) {
    /** Healthy clients meet these in an election, or when a frame crosses the end of its subscription. */
    private static final Set<String> ROUTINE = Set.of(
            "ENDED",
            "UNKNOWN_SUBSCRIPTION",
            "NOT_SERVED_HERE",
            "LEADER_NOT_AVAILABLE",
            "COORDINATOR_NOT_AVAILABLE",
            "NO_LEADER",
            "NOT_READY");

    /** The messages of these repeat the client's input, which may be secret. */
    private static final Set<String> INVALID_INPUT =
            Set.of("MALFORMED_FRAME", "INVALID_FILTER", "BAD_BODY", "BAD_PARAMETER");

    void sent(ServerFrame frame) {
        switch (frame) {
            case ServerFrame.Error error -> error(error.code(), error.message());
            case ServerFrame.NotProduced refused -> error(refused.code(), refused.message());
            case ServerFrame.Acked acked
            when acked.refusal() != null -> error(FrameError.ACK_REFUSED.name(), acked.refusal());
            case ServerFrame.QueryFailed failed
            when !failed.problem().kind().isRoutine() ->
                log(
                        failed.problem().kind().name(),
                        () -> "gets the error " + failed.problem().forLog());
            case ServerFrame.Gap gap ->
                log(
                        gap.reason(),
                        () -> "misses the offsets from " + gap.from() + " up to " + gap.to() + " of " + gap.topic()
                                + "-" + gap.partition() + ": " + gap.reason());
            default -> {}
        }
    }

    void closed(int code, String reason) {
        if (code != CloseCode.GOING_AWAY.code() && !reason.isEmpty()) {
            log(Integer.toString(code), () -> "is closed with " + code + ": " + reason);
        }
    }

    private void error(String code, String message) {
        if (!ROUTINE.contains(code)) {
            log(code, () -> "gets the error " + code + (INVALID_INPUT.contains(code) ? "" : ": " + message));
        }
    }

    private void log(String cause, Supplier<String> what) {
        caller.access()
                .refusals()
                .warn("WebSocket " + cause, () -> "The WebSocket from " + caller.address() + " " + what.get());
    }
}
