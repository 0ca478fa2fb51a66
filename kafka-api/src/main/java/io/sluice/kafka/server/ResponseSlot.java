/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.Response;

/** The place of one request's response in its connection's order. */
final class ResponseSlot implements Reply {
    static final short LIST_OFFSETS = 2;
    private static final short FETCH = 1;
    private static final short UNTIMED = -1;

    private final Connection connection;
    private final long arrivedNanos;
    private final long begunNanos;
    private long answeredNanos;
    private short apiKey = UNTIMED;
    private int reservedBytes;
    private Response response;
    private String closeReason;

    /** A worker may set it. */
    private volatile Runnable giveUp;

    /** Set on the event loop only. */
    boolean done;

    /**
     * @param arrivedNanos when its first bytes were read
     * @param begunNanos now
     */
    ResponseSlot(Connection connection, int reservedBytes, long arrivedNanos, long begunNanos) {
        this.connection = connection;
        this.arrivedNanos = arrivedNanos;
        this.begunNanos = begunNanos;
        this.reservedBytes = reservedBytes;
    }

    Connection connection() {
        return connection;
    }

    /** It is a client's request, and counts under this API. */
    void timedAs(short api) {
        apiKey = api;
    }

    boolean isFetch() {
        return apiKey == FETCH;
    }

    /** On the event loop, once. */
    void answeredAt(long nowNanos) {
        answeredNanos = nowNanos;
    }

    /** On the event loop: its response is written now. */
    void countTimes(RequestTimes times, long nowNanos) {
        if (apiKey != UNTIMED) {
            times.record(apiKey, begunNanos - arrivedNanos, answeredNanos - begunNanos, nowNanos - answeredNanos);
        }
    }

    /** The bytes that are reserved for this request; they are the caller's to give back, and 0 from then on. */
    int takeReservedBytes() {
        int bytes = reservedBytes;
        reservedBytes = 0;
        return bytes;
    }

    /** Null if there is nothing to send, or it was taken already. */
    Response takeResponse() {
        Response taken = response;
        response = null;
        return taken;
    }

    void discardResponse() {
        Response taken = takeResponse();
        if (taken != null) {
            taken.discard();
        }
    }

    /** Null unless the connection is to be closed instead of an answer. */
    String closeReason() {
        return closeReason;
    }

    @Override
    public void send(Response ready) {
        this.response = ready;
        comeHome();
    }

    @Override
    public void nothing() {
        comeHome();
    }

    @Override
    public void close(String reason) {
        this.closeReason = reason;
        comeHome();
    }

    @Override
    public void whenGone(Runnable action) {
        giveUp = action;
    }

    /** The connection has ended. */
    void gone() {
        if (giveUp != null) {
            giveUp.run();
        }
    }

    private void comeHome() {
        LoopContext loop = connection.loop();
        if (loop.eventLoop.inEventLoop()) {
            connection.answered(this);
        } else {
            loop.answered(this);
        }
    }
}
