/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.kafka.wire.MalformedRequestException;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.ErrorCode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The connection to another broker's Kafka listener for one kind of question, made when there is one.
 *
 * <pre>
 *          a question               connected                the first response
 *    IDLE -------------> CONNECTING ----------> OPEN (new) ---------------------> OPEN
 *     ^                    ^    |                  |                               |
 *     | nothing is asked   |    | refused          | broken, malformed, refused    |
 *     |                    |    v                  v                               v
 *     +------------------- PAUSING <-----------------------------------------------+
 * </pre>
 *
 * A new connection begins with a {@link Hello}.
 *
 * <p>A request carries the questions that are new since the one before; the broker keeps them. One request is always at the broker while anything
 * is asked, for answers to travel by; a second one may follow it at once, so that new questions never wait. After a response with answers the
 * next request is held back for a moment: the questions that follow from those answers shall go with it.
 *
 * <p>All but {@link #run} and {@link #close} on the link's event loop.
 *
 * @param <A> an answer as it is read from a response
 */
public final class BrokerLink<A> implements ResponseFrames.Owner {
    /** New questions of one request, and cancelled ones, at most; more go with the next. */
    private static final int ENTRIES_MAX = 1_000;

    private static final int OUTSTANDING_MAX = 2;

    private static final long LINGER_MS = 1;

    private static final long PAUSE_MIN_MS = 50;
    private static final long PAUSE_MAX_MS = 1_000;

    private enum State {
        IDLE,
        CONNECTING,
        OPEN,
        PAUSING,
        CLOSED
    }

    private final int broker;
    private final LinkContext context;
    private final LinkTraffic<A> traffic;
    private final EventLoop loop;
    private final LoopTasks tasks;

    private final Deque<Integer> outstanding = new ArrayDeque<>();
    private State state = State.IDLE;
    private Channel channel;
    /** Null once both sides have proven themselves. */
    private HelloSender hello;

    private boolean confirmed;
    /** Null unless the next request is held back. */
    private ScheduledFuture<?> lingering;

    private boolean readingStopped;
    private boolean outage;
    private String failure;
    private int lastCorrelationId;
    private long pauseMs = PAUSE_MIN_MS;
    private long lastActivityNanos;
    private ScheduledFuture<?> silenceCheck;

    public BrokerLink(int broker, LinkContext context, LinkTraffic<A> traffic) {
        this.broker = broker;
        this.context = context;
        this.traffic = traffic;
        this.loop = context.loops().get();
        this.tasks = new LoopTasks(loop, this::goOn);
    }

    // For its traffic

    /** Takes the first ones out, as many as a request has room for. */
    public static <T> List<T> take(Collection<T> news) {
        List<T> taken = new ArrayList<>(Math.min(news.size(), ENTRIES_MAX));
        Iterator<T> all = news.iterator();
        while (all.hasNext() && taken.size() < ENTRIES_MAX) {
            taken.add(all.next());
            all.remove();
        }
        return taken;
    }

    public int broker() {
        return broker;
    }

    /**
     * Runs something on the link's event loop, and sends what is new then. From any thread; in their order, and many for one wake-up of the loop.
     *
     * @return false if the loop has ended
     */
    public boolean run(Runnable task) {
        return tasks.add(task);
    }

    /** Does the same later. */
    public void runLater(Runnable task, long delayMs) {
        ScheduledFuture<?> unused = loop.schedule(
                () -> {
                    task.run();
                    goOn();
                },
                delayMs,
                TimeUnit.MILLISECONDS);
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    public boolean isClosed() {
        return state == State.CLOSED;
    }

    /** Takes nothing more from the broker for now; the silence that follows is not its fault. */
    public void stopReading() {
        readingStopped = true;
        channel.config().setAutoRead(false);
    }

    public void readAgain() {
        readingStopped = false;
        lastActivityNanos = System.nanoTime();
        if (state == State.OPEN) {
            channel.config().setAutoRead(true);
        }
    }

    public boolean isReadingStopped() {
        return readingStopped;
    }

    /** From any thread. */
    public void close() {
        run(this::shutDown);
    }

    private void shutDown() {
        state = State.CLOSED;
        traffic.closed();
        if (channel != null) {
            ChannelFuture unused = channel.close();
        }
    }

    // Requests

    private void goOn() {
        if (state == State.IDLE && traffic.isAsking()) {
            connect();
        }
        if (state != State.OPEN || hello != null) {
            return;
        }
        while (outstanding.size() < OUTSTANDING_MAX && traffic.hasNews()) {
            send();
        }
        if (outstanding.isEmpty() && traffic.isAsking() && lingering == null) {
            send();
        }
    }

    private void send() {
        // The questions that it waited for have come, and its end would only wake the thread.
        if (lingering != null) {
            lingering.cancel(false);
            lingering = null;
        }
        try {
            // The first one tells at once whether this is the right broker.
            write(traffic.request(
                    head(confirmed || !outstanding.isEmpty() ? context.limits().maxWaitMs() : 0)));
        } catch (OutOfMemoryError noBuffer) {
            // The traffic believes that the request has left, and would wait for its answers for ever.
            giveUp("no memory for a request: " + noBuffer.getMessage());
        }
    }

    private LinkRequest head(int maxWaitMs) {
        return new LinkRequest(
                context.peers().clusterId(),
                context.peers().self(),
                broker,
                maxWaitMs,
                context.limits().responseMaxBytes());
    }

    private void write(LinkTraffic.Request request) {
        ByteBuf bytes = channel.alloc().directBuffer(request.sizeInBytes());
        request.write(bytes, ++lastCorrelationId);
        if (outstanding.isEmpty()) {
            lastActivityNanos = System.nanoTime();
        }
        outstanding.add(lastCorrelationId);
        ChannelFuture unused = channel.writeAndFlush(bytes, channel.voidPromise());
    }

    // Responses

    @Override
    public void onActivity() {
        lastActivityNanos = System.nanoTime();
    }

    @Override
    public void onResponse(ByteBuf frame) {
        try {
            WireReader in = readHeader(frame);
            if (hello == null) {
                onAnswers(frame, readAnswers(in));
            } else if (hello.answered(Hello.readToken(frame))) {
                hello = null;
            } else {
                write(hello);
            }
        } catch (MalformedRequestException e) {
            onMalformed(e.getMessage());
        } finally {
            frame.release();
        }
        goOn();
    }

    private void onAnswers(ByteBuf frame, List<A> answers) {
        confirm();
        traffic.answered(frame, answers);
        if (!answers.isEmpty() && traffic.asksAgain()) {
            linger();
        }
    }

    private WireReader readHeader(ByteBuf frame) {
        WireReader in = new WireReader(frame);
        int correlationId = in.readInt();
        Integer expected = outstanding.poll();
        if (expected == null || expected != correlationId) {
            throw new MalformedRequestException("unexpected response to request " + correlationId + ", expected "
                    + (expected == null ? "none" : "one to " + expected));
        }
        short error = in.readShort();
        if (error != ErrorCode.NONE.code()) {
            throw new MalformedRequestException("the broker refused the request: " + ErrorCode.of(error));
        }
        return in;
    }

    private List<A> readAnswers(WireReader in) {
        ByteBuf frame = in.buffer();
        int count = in.readArrayLength(false);
        List<A> answers = new ArrayList<>(Math.max(0, count));
        for (int i = 0; i < count; i++) {
            answers.add(traffic.read(in));
        }
        if (frame.isReadable()) {
            throw new MalformedRequestException(
                    "a response has " + frame.readableBytes() + " unexpected bytes at its end");
        }
        return answers;
    }

    private void confirm() {
        if (!confirmed) {
            confirmed = true;
            pauseMs = PAUSE_MIN_MS;
            if (outage) {
                outage = false;
                traffic.goesOn();
            }
        }
    }

    private void linger() {
        if (lingering == null) {
            lingering = loop.schedule(
                    () -> {
                        lingering = null;
                        goOn();
                    },
                    LINGER_MS,
                    TimeUnit.MILLISECONDS);
        }
    }

    // Connecting, and what goes wrong

    private void connect() {
        state = State.CONNECTING;
        InetSocketAddress address = context.peers().address(broker);
        if (address == null) {
            failed("its address is unknown");
            return;
        }
        LinkKeys keys = context.peers().keys();
        hello = keys.toward(broker).map(key -> new HelloSender(head(0), key)).orElse(null);
        if (hello == null) {
            failed("its link key has not arrived");
            return;
        }
        try {
            context.resolver().execute(() -> {
                try {
                    InetAddress ip = InetAddress.getByName(address.getHostString());
                    Optional<SslHandler> tls = context.tls().handler(broker, address);
                    run(() -> connect(new InetSocketAddress(ip, address.getPort()), tls));
                } catch (UnknownHostException e) {
                    run(() -> failed("unknown host " + address.getHostString()));
                } catch (RuntimeException e) {
                    run(() -> failed("can't set up TLS: " + e.getMessage()));
                }
            });
        } catch (RejectedExecutionException closing) {
            shutDown();
        }
    }

    private void connect(InetSocketAddress address, Optional<SslHandler> tls) {
        if (state != State.CONNECTING) {
            return;
        }
        ChannelFuture unused = context.bootstrap(loop, this, tls)
                .connect(address)
                .addListener((ChannelFuture attempt) -> {
                    if (!attempt.isSuccess()) {
                        failed(address + ": " + attempt.cause().getMessage());
                    } else if (state == State.CLOSED) {
                        ChannelFuture unusedClosing = attempt.channel().close();
                    } else {
                        onOpen(attempt.channel());
                    }
                });
    }

    private void onOpen(Channel fresh) {
        state = State.OPEN;
        channel = fresh;
        confirmed = false;
        failure = null;
        lastActivityNanos = System.nanoTime();
        if (readingStopped) {
            channel.config().setAutoRead(false);
        }
        long periodMs = Math.max(1, context.limits().socketTimeoutMs() / 10);
        silenceCheck = loop.scheduleAtFixedRate(this::checkSilence, periodMs, periodMs, TimeUnit.MILLISECONDS);
        write(hello);
        goOn();
    }

    private void checkSilence() {
        long silentMs = (System.nanoTime() - lastActivityNanos) / 1_000_000;
        long maxMs = context.limits().socketTimeoutMs();
        if (!outstanding.isEmpty() && !readingStopped && silentMs > maxMs) {
            giveUp("no response within replica.socket.timeout.ms=" + maxMs);
        }
    }

    @Override
    public void onMalformed(String reason) {
        giveUp(reason);
    }

    private void giveUp(String reason) {
        failure = reason;
        ChannelFuture unused = channel.close();
    }

    @Override
    public void onClosed(Throwable cause) {
        if (silenceCheck != null) {
            silenceCheck.cancel(false);
        }
        outstanding.clear();
        channel = null;
        traffic.ended();
        if (state != State.OPEN) {
            return;
        }
        if (failure != null) {
            failed(failure);
        } else if (traffic.isAsking()) {
            failed(cause != null ? String.valueOf(cause.getMessage()) : "the connection was closed");
        } else {
            // Nothing is wanted from there any more: the broker may have closed it for being idle.
            state = State.IDLE;
        }
    }

    private void failed(String reason) {
        if (state == State.CLOSED) {
            return;
        }
        state = State.PAUSING;
        boolean outageBegins = !outage;
        outage = true;
        if (!traffic.interrupted(reason, outageBegins)) {
            state = State.IDLE;
            return;
        }
        ScheduledFuture<?> unused = loop.schedule(this::tryAgain, pauseMs, TimeUnit.MILLISECONDS);
        pauseMs = Math.min(PAUSE_MAX_MS, 2 * pauseMs);
    }

    private void tryAgain() {
        if (state == State.PAUSING) {
            state = State.IDLE;
            outage &= traffic.isAsking();
            goOn();
        }
    }
}
