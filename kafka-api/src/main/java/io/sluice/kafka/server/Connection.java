/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.FileRegion;
import io.netty.util.internal.OutOfDirectMemoryError;
import io.sluice.kafka.api.ConnectionControl;
import io.sluice.kafka.api.ConnectionStates;
import io.sluice.kafka.api.RequestContext.ConnectionInfo;
import io.sluice.kafka.api.Response;
import io.sluice.kafka.api.ResponseOutput;
import io.sluice.kafka.wire.FrameReceiveAllocator;
import io.sluice.kafka.wire.MalformedRequestException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLException;

/**
 * One client's connection: requests in, responses out in the order of the requests. Requests of one connection are worked on side by
 * side; a slow one holds back the responses of those after it, not their work.
 *
 * <pre>
 *              +-------- a reason to stop ---------+
 *              |                                   v
 *   open -> READING                             STOPPED ----> CLOSED
 *              ^                                   |
 *              +---- the last reason is gone ------+
 * </pre>
 *
 * Reasons to stop: no memory for the next request ({@link #MEMORY}), too many unanswered requests ({@link #IN_FLIGHT}), a client that
 * does not take its responses ({@link #OUTBOUND}), a login that is being checked ({@link #AUTHENTICATING}), an exceeded quota
 * ({@link #THROTTLED}), a request at a worker ({@link #OFFLOADED}), a ListOffsets behind a Fetch ({@link #BEHIND_FETCH}). While stopped the
 * socket is not read, so TCP slows the client: that is the whole of the backpressure. All methods run on the connection's event loop unless they say otherwise.
 */
final class Connection extends ChannelInboundHandlerAdapter
        implements ResponseOutput,
                ConnectionControl,
                FrameAssembler.Owner,
                FrameReceiveAllocator.Target,
                RequestMemory.Waiter {
    static final int MEMORY = 1;
    static final int IN_FLIGHT = 2;
    static final int OUTBOUND = 4;
    static final int AUTHENTICATING = 8;
    static final int THROTTLED = 16;
    static final int OFFLOADED = 32;
    static final int BEHIND_FETCH = 64;

    /** File regions that wait in the socket's queue, at most; each may hold a file open. */
    private static final int UNSENT_REGIONS_MAX = 256;

    final Authentication authentication;
    final Throttle throttle;
    final ClientIdCache clientId = new ClientIdCache();
    private final Channel channel;
    private final LoopContext loop;
    private final ListenerContext listener;
    private final FrameAssembler assembler;
    private final ConnectionInfo info;
    private final Deque<ResponseSlot> inFlight = new ArrayDeque<>();
    private int stopReasons;
    private long reservedBytes;
    private int waitingCharge;
    private long waitingSinceNanos;
    private int receivingCharge;
    private boolean queuedForMemory;
    private int unsentRegions;
    private boolean busy;
    private boolean reading;
    private boolean unflushed;
    private boolean closed;
    private long lastActivityNanos = System.nanoTime();
    private boolean closing;
    private boolean disconnected;

    Connection(Channel channel, LoopContext loop, ListenerContext listener, String id, ListenerSecurity security) {
        this.channel = channel;
        this.loop = loop;
        this.listener = listener;
        this.info = new ConnectionInfo(
                id,
                security.name(),
                (InetSocketAddress) channel.remoteAddress(),
                (InetSocketAddress) channel.localAddress(),
                loop.eventLoop,
                new ConnectionStates(),
                this);
        this.authentication = new Authentication(this, security, listener);
        this.throttle = new Throttle(this, listener.quotas());
        this.assembler = new FrameAssembler(this, authentication, loop);
    }

    @Override
    public void provenNode(int id) {
        authentication.provenNode(id);
    }

    @Override
    public void throttle(int pauseMs) {
        throttle.pause(pauseMs);
    }

    @Override
    public int throttleTimeMs() {
        return throttle.remainingMs();
    }

    ConnectionInfo info() {
        return info;
    }

    LoopContext loop() {
        return loop;
    }

    /** Whether the client has closed the connection, even if some of its requests have not been read yet. */
    boolean isClientGone() {
        return PeerState.isGone(channel);
    }

    // Reading

    @Override
    public ByteBuf nextReadBuffer() {
        return assembler.nextReadBuffer(listener.memory().scarce());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        reading = true;
        if ((stopReasons & THROTTLED) != 0 && isClientGone()) {
            throttle.end();
        }
        if (waitingCharge > 0 && PeerState.isGone(channel)) {
            // It is not read while it waits, but epoll reads all that is left when the client has gone: this must
            // not be kept.
            closeGone();
        }
        if (closed) {
            ((ByteBuf) message).release();
        } else {
            assemble((ByteBuf) message);
        }
    }

    /** @param bytes null to go on with those that are parked */
    private void assemble(ByteBuf bytes) {
        busy = true;
        try {
            if (bytes == null) {
                assembler.resume();
            } else {
                assembler.onRead(bytes);
            }
        } catch (MalformedRequestException e) {
            malformed(e.getMessage());
        } catch (OutOfDirectMemoryError e) {
            close("no direct memory for a request: " + e.getMessage());
        } catch (RuntimeException | Error e) {
            close("failed: " + e);
        } finally {
            busy = false;
        }
        if (stopReasons == 0 && !closed && !disconnected && !channel.config().isAutoRead()) {
            channel.config().setAutoRead(true);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        reading = false;
        if (unflushed) {
            flushNow();
        }
    }

    @Override
    public boolean admit(int length, short apiKey) {
        int limit = listener.dispatcher().requestBytesMax(apiKey);
        if (length > limit) {
            authentication.refuseLength(
                    length,
                    "a request of " + length + " bytes for API " + apiKey + " is too large, the limit is " + limit);
            return false;
        }
        // A consumer keeps the end offset that it hears last, so that must not be older than the one in its Fetch.
        if (apiKey == ResponseSlot.LIST_OFFSETS && inFlight.stream().anyMatch(ResponseSlot::isFetch)) {
            stop(BEHIND_FETCH);
            return false;
        }
        int charge = listener.dispatcher().charge(apiKey, length);
        if (!fitsConnection(charge)) {
            waitForMemory(charge);
            return false;
        }
        RequestMemory memory = listener.memory();
        if (!memory.tryReserve(charge)) {
            if (reservedBytes + charge <= listener.limits().allowanceBytes()) {
                memory.reserveAllowance(charge);
                listener.metrics().allowanceUses.increment();
            } else if (!memory.reserve(charge, this)) {
                queuedForMemory = true;
                waitForMemory(charge);
                return false;
            }
        }
        reserved(charge);
        return true;
    }

    private boolean fitsConnection(int charge) {
        return reservedBytes == 0 || reservedBytes + charge <= listener.limits().connectionMemoryBytes();
    }

    private void reserved(int charge) {
        reservedBytes += charge;
        receivingCharge = charge;
    }

    private void waitForMemory(int charge) {
        waitingCharge = charge;
        waitingSinceNanos = System.nanoTime();
        listener.metrics().memoryWaits.increment();
        stop(MEMORY);
    }

    /** From any thread. */
    @Override
    public void granted(int bytes) {
        try {
            loop.eventLoop.execute(() -> onGranted(bytes));
        } catch (RejectedExecutionException e) {
            listener.memory().release(bytes);
        }
    }

    private void onGranted(int bytes) {
        queuedForMemory = false;
        waitingCharge = 0;
        if (PeerState.isGone(channel)) {
            closeGone();
        }
        if (closed) {
            // Without a buffer first: the next one in the queue shall not wait for that.
            listener.memory().release(bytes);
            return;
        }
        reserved(bytes);
        try {
            assembler.admitted();
        } catch (OutOfMemoryError e) {
            close("no direct memory for a request: " + e.getMessage());
        }
        goOn(MEMORY);
    }

    @Override
    public void parked(int bytes) {
        listener.memory().parked(bytes);
    }

    @Override
    public boolean keepsBuffer(short apiKey) {
        return listener.dispatcher().carriesRecords(apiKey);
    }

    @Override
    public boolean isBlocked() {
        return stopReasons != 0 || closed;
    }

    @Override
    public void onFrame(ByteBuf frame, int length, boolean owned) {
        ResponseSlot slot = new ResponseSlot(this, receivingCharge, assembler.arrivedNanos(), System.nanoTime());
        receivingCharge = 0;
        inFlight.add(slot);
        boolean backlog = throttle.hasEnded() && keepsBuffer(frame.getShort(frame.readerIndex()));
        boolean dispatched = false;
        throttle.beginWork();
        try {
            listener.dispatcher().dispatch(this, frame, owned, slot);
            dispatched = true;
        } finally {
            // What it throws closes the connection: there will be no answer.
            slot.done |= !dispatched;
            throttle.endWork();
            if (owned) {
                frame.release();
            }
        }
        if (inFlight.size() >= listener.limits().inFlightMax() && !backlog) {
            listener.metrics().inFlightStops.increment();
            stop(IN_FLIGHT);
        }
    }

    // Stopping and going on

    void stop(int reason) {
        if (stopReasons == 0 && !closed) {
            channel.config().setAutoRead(false);
        }
        stopReasons |= reason;
    }

    void goOn(int reason) {
        stopReasons &= ~reason;
        if (stopReasons == 0 && !closed && !busy) {
            assemble(null);
        }
    }

    // Answering

    /** The request has its answer. */
    void answered(ResponseSlot slot) {
        slot.done = true;
        if (closed || disconnected) {
            discardLate(slot);
            return;
        }
        long nowNanos = System.nanoTime();
        slot.answeredAt(nowNanos);
        sendWhatIsReady(nowNanos);
        if ((stopReasons & IN_FLIGHT) != 0
                && inFlight.size() < listener.limits().inFlightMax()) {
            goOn(IN_FLIGHT);
        }
        if (waitingCharge > 0) {
            retryOwnMemory();
        } else if ((stopReasons & BEHIND_FETCH) != 0 && inFlight.isEmpty()) {
            goOn(BEHIND_FETCH);
        }
    }

    private void sendWhatIsReady(long nowNanos) {
        ResponseSlot first = inFlight.peek();
        while (first != null && first.done && !closed) {
            inFlight.remove();
            releaseMemory(first);
            if (first.closeReason() != null) {
                first.discardResponse();
                close(first.closeReason());
            } else {
                Response response = first.takeResponse();
                first.countTimes(loop.times, nowNanos);
                if (response != null) {
                    write(response);
                }
            }
            first = inFlight.peek();
        }
        lastActivityNanos = nowNanos;
        if (closing && inFlight.isEmpty()) {
            closeQuietly();
        } else if (unflushed && !reading && !loop.flushLater(this)) {
            flushNow();
        }
    }

    private void write(Response response) {
        unflushed = true;
        throttle.beginWork();
        try {
            response.writeTo(this);
        } catch (RuntimeException | Error e) {
            listener.metrics().handlerFailures.increment();
            close("could not write a response: " + e);
        } finally {
            throttle.endWork();
        }
    }

    /** A request that waits for its own connection's budget; the common budget calls by itself. */
    private void retryOwnMemory() {
        int charge = waitingCharge;
        if (queuedForMemory || !fitsConnection(charge)) {
            return;
        }
        if (listener.memory().reserve(charge, this)) {
            onGranted(charge);
        } else {
            queuedForMemory = true;
        }
    }

    @Override
    public ByteBuf allocate(int bytes) {
        return loop.allocator.directBuffer(bytes, bytes);
    }

    @Override
    public void write(ByteBuf bytes) {
        ChannelFuture unused = channel.write(bytes, channel.voidPromise());
    }

    @Override
    public void write(FileRegion region) {
        unsentRegions++;
        ChannelFuture unused = channel.write(region).addListener(sent -> {
            unsentRegions--;
            if (!sent.isSuccess()) {
                exceptionCaught(null, sent.cause());
            } else {
                goOnIfTaken();
            }
        });
    }

    void flushNow() {
        unflushed = false;
        channel.flush();
        boolean full = !channel.isWritable() || unsentRegions > UNSENT_REGIONS_MAX;
        // A closed socket is not writable either, but it has no reader to wait for.
        if (full && !closed && channel.isOpen() && (stopReasons & OUTBOUND) == 0) {
            listener.metrics().slowReaderStops.increment();
            stop(OUTBOUND);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        goOnIfTaken();
    }

    private void goOnIfTaken() {
        if ((stopReasons & OUTBOUND) != 0 && channel.isWritable() && unsentRegions <= UNSENT_REGIONS_MAX) {
            goOn(OUTBOUND);
        }
    }

    // Time limits and closing

    /** From any thread; other threads may see an old value. */
    long idleNanos(long nowNanos) {
        return nowNanos - lastActivityNanos;
    }

    void checkTimeLimits(long nowNanos) {
        if (closed) {
            return;
        }
        authentication.checkTimeLimit(nowNanos);
        ListenerLimits limits = listener.limits();
        if (waitingCharge > 0) {
            checkWait(nowNanos);
        } else if (stopReasons == 0 && assembler.receivingForNanos(nowNanos) > limits.receiveTimeoutMs() * 1_000_000L) {
            listener.metrics().receiveTimeouts.increment();
            close("a request did not arrive completely within sluice.request.receive.timeout.ms="
                    + limits.receiveTimeoutMs());
        } else if (inFlight.isEmpty() && idleNanos(nowNanos) > limits.maxIdleMs() * 1_000_000L) {
            listener.metrics().idleClosed.increment();
            closeQuietly();
        }
    }

    /** While it waits for memory the connection is not read, so that nothing else tells of the client's end. */
    private void checkWait(long nowNanos) {
        long timeoutMs = listener.limits().receiveTimeoutMs();
        if (PeerState.isGone(channel)) {
            closeGone();
        } else if (queuedForMemory && nowNanos - waitingSinceNanos > timeoutMs * 1_000_000L) {
            listener.metrics().memoryTimeouts.increment();
            close("no memory for a request of " + waitingCharge + " bytes within sluice.request.receive.timeout.ms="
                    + timeoutMs);
        }
    }

    /** The client has gone while its request waited: its own business. */
    private void closeGone() {
        if (!closed) {
            listener.metrics().memoryWaitsGone.increment();
            closeQuietly();
        }
    }

    /** Closes for cause, which is logged. */
    void malformed(String reason) {
        if (!closed) {
            listener.metrics().malformed.increment();
            close(reason);
        }
    }

    void close(String reason) {
        if (!closed) {
            listener.log().closed(this, reason);
            closeQuietly();
        }
    }

    void closeWhenAnswered() {
        closing = true;
        if (inFlight.isEmpty()) {
            closeQuietly();
        }
    }

    void closeQuietly() {
        closed = true;
        channel.flush();
        ChannelFuture unused = channel.close();
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        loop.add(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        disconnected = true;
        throttle.end();
        endIfDisconnected();
    }

    void workerReturned() {
        goOn(OFFLOADED);
        endIfDisconnected();
    }

    /** Waits for a worker: it uses the connection's state, and records with {@code acks=0} may wait behind it. */
    private void endIfDisconnected() {
        if (!disconnected || (stopReasons & OFFLOADED) != 0) {
            return;
        }
        closed = true;
        loop.remove(this);
        listener.connections().remove(this);
        info.states().close();
        releaseMemory(receivingCharge);
        receivingCharge = 0;
        waitingCharge = 0;
        assembler.close();
        // If the queue does not know us any more, a grant is on its way: onGranted gives it back.
        if (queuedForMemory) {
            listener.memory().cancel(this);
        }
        List<ResponseSlot> unanswered = List.copyOf(inFlight);
        inFlight.clear();
        for (ResponseSlot slot : unanswered) {
            if (slot.done) {
                discardLate(slot);
            } else {
                slot.gone();
            }
        }
    }

    /** An answer that nobody waits for any more. */
    void discardLate(ResponseSlot slot) {
        releaseMemory(slot);
        slot.discardResponse();
    }

    /** Gives back what is reserved for this request, if that was not done before. */
    void releaseMemory(ResponseSlot slot) {
        releaseMemory(slot.takeReservedBytes());
    }

    private void releaseMemory(int bytes) {
        if (bytes > 0) {
            reservedBytes -= bytes;
            listener.memory().release(bytes);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (closed) {
            return;
        }
        if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
            // The peer is gone or has broken off TLS. A failed handshake is in the audit log.
            // Only the socket is closed here, because requests that were read may still wait behind a worker.
            ChannelFuture unused = channel.close();
        } else {
            close("failed: " + cause);
        }
    }

    @Override
    public String toString() {
        return info.id() + " from " + info.clientAddress();
    }
}
