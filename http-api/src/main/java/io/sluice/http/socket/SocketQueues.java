/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.http.socket.frame.ClientFrame;
import io.sluice.http.socket.frame.FrameError;
import io.sluice.http.socket.frame.From;
import io.sluice.http.socket.frame.Projection;
import io.sluice.http.socket.frame.RecordCost;
import io.sluice.http.socket.frame.ServerFrame;
import io.sluice.log.ErrorCode;
import io.sluice.queues.worker.Deliveries;
import io.sluice.queues.worker.Queues;
import io.sluice.queues.worker.Worker;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue subscriptions of one socket. Records are locked only while there is credit and the socket takes data, so a slow client locks nothing more. Runs on the socket's thread.
 */
final class SocketQueues {
    private static final Logger LOG = LoggerFactory.getLogger(SocketQueues.class);

    /** The client is not read while so many acknowledgements wait for their answers. */
    private static final int MAX_PENDING_ACKS = 256;

    private static final class Subscription {
        final ClientFrame.Subscribe frame;
        final Worker worker;
        final Credit credit = new Credit();
        boolean started;
        boolean paused;
        boolean taking;
        boolean signDue;
        boolean undrained;

        /** Locked, but not yet sent. */
        Deliveries ready;

        Subscription(ClientFrame.Subscribe frame, Worker worker) {
            this.frame = frame;
            this.worker = worker;
            credit.grant(frame.credit());
        }
    }

    private record PendingAck(ClientFrame.Acknowledge frame, CompletableFuture<ShareResponse.Done> answer) {}

    private final Queues queues;
    private final Consumer<ServerFrame> out;
    private final Executor socket;
    private final Runnable cut;
    private final Map<String, Subscription> subscriptions = new LinkedHashMap<>();
    private final Queue<PendingAck> acks = new ArrayDeque<>(0);

    /**
     * @param socket runs a task on the socket's thread
     * @param cut ends the connection at once
     */
    SocketQueues(Queues queues, Consumer<ServerFrame> out, Executor socket, Runnable cut) {
        this.cut = cut;
        this.queues = queues;
        this.out = out;
        this.socket = socket;
    }

    Set<String> ids() {
        return subscriptions.keySet();
    }

    boolean wantsMore() {
        return acks.size() < MAX_PENDING_ACKS;
    }

    void subscribe(ClientFrame.Subscribe frame, From.Share from, RecordDecoder decoder) {
        try {
            // A record that a worker skipped would come back until its delivery count was used up.
            if (frame.filter() != null
                    || frame.policy() != SlowReaderPolicy.PAUSE
                    || frame.topics().isEmpty()
                    || frame.topics().stream()
                            .anyMatch(topic -> !topic.partitions().isEmpty())) {
                throw new SubscriptionException(
                        SubscriptionException.Code.INVALID_REQUEST,
                        "a queue delivers every record of its topics: use no filter, policy or partitions");
            }
            if (frame.caughtUp()) {
                throw new SubscriptionException(
                        SubscriptionException.Code.INVALID_REQUEST,
                        "caught_up: not available to a worker of a queue, because it has no position");
            }
            var subscription = new Subscription(
                    frame,
                    queues.open(
                            from.group(),
                            frame.topics().stream().map(TopicSelection::topic).toList(),
                            from.autoAccept(),
                            decoder));
            subscriptions.put(frame.id(), subscription);
            when(subscription, subscription.worker.evicted(), nothing -> cut.run());
            when(subscription, subscription.worker.started(), nothing -> {
                subscription.started = true;
                out.accept(new ServerFrame.Subscribed(frame.id(), Positions.EMPTY));
            });
        } catch (SubscriptionException e) {
            out.accept(new ServerFrame.Error(frame.id(), e.code().name(), e.getMessage(), true));
        }
    }

    /** A frame for one of the {@link #ids}. */
    void onFrame(ClientFrame frame) {
        Subscription subscription = subscriptions.get(frame.id());
        if (frame instanceof ClientFrame.Acknowledge ack) {
            PendingAck pending = new PendingAck(ack, subscription.worker.acknowledge(ack.ack()));
            acks.add(pending);
            CompletableFuture<?> unused = pending.answer().thenRunAsync(this::answerAcks, socket);
        } else if (frame instanceof ClientFrame.Credit credit) {
            if (!subscription.credit.grant(credit.grant())) {
                out.accept(
                        new ServerFrame.Error(frame.id(), FrameError.CREDIT_OVERFLOW.name(), Credit.OVERFLOW, false));
            }
        } else if (frame instanceof ClientFrame.Pause) {
            subscription.paused = true;
            subscription.worker.interrupt();
        } else if (frame instanceof ClientFrame.Resume) {
            subscription.paused = false;
        } else if (frame instanceof ClientFrame.Unsubscribe end) {
            subscriptions.remove(frame.id()).worker.close(end.restUnused());
        } else {
            out.accept(new ServerFrame.Error(
                    frame.id(),
                    FrameError.UNSUPPORTED.name(),
                    "a queue has no positions to commit or seek: use ack",
                    false));
        }
    }

    private void answerAcks() {
        while (!acks.isEmpty() && acks.element().answer().isDone()) {
            PendingAck oldest = acks.remove();
            ShareResponse.Done answer = oldest.answer().join();
            out.accept(new ServerFrame.Acked(
                    oldest.frame().id(),
                    oldest.frame().ack(),
                    answer.error() == ErrorCode.NONE ? null : Queues.explain(answer)));
        }
    }

    /** The socket takes data: each subscription sends one frame or asks for records. */
    void onDemand(boolean withRecords) {
        for (Subscription subscription : subscriptions.values()) {
            if (subscription.undrained) {
                subscription.undrained = false;
                subscription.worker.drained();
            }
            if (subscription.signDue) {
                subscription.signDue = false;
                out.accept(new ServerFrame.Progress(subscription.frame.id(), Positions.EMPTY));
            } else if (!withRecords) {
                subscription.worker.interrupt();
            } else if (subscription.ready != null) {
                deliver(subscription);
            } else if (subscription.started
                    && !subscription.taking
                    && !subscription.paused
                    && subscription.credit.isAvailable()) {
                take(subscription);
            }
        }
    }

    private void take(Subscription subscription) {
        subscription.taking = true;
        when(
                subscription,
                subscription.worker.take(
                        subscription.credit.records(), subscription.credit.bytes(), ShareRequest.GROUP_LOCK),
                found -> {
                    subscription.taking = false;
                    subscription.ready = found.orElse(null);
                });
    }

    private void deliver(Subscription subscription) {
        Deliveries deliveries = subscription.ready;
        subscription.ready = null;
        subscription.worker.sent();
        subscription.undrained = true;
        Projection projection = subscription.frame.projection();
        long cost = RecordCost.of(deliveries.records(), projection);
        subscription.credit.use(deliveries.records().size(), cost);
        out.accept(new ServerFrame.Delivered(subscription.frame.id(), deliveries, cost, projection));
    }

    void onKeepAlive() {
        subscriptions.values().forEach(subscription -> subscription.signDue = true);
    }

    /** Ends the subscriptions for which {@code denial} returns a reason. */
    void judge(Function<ClientFrame.Subscribe, Optional<String>> denial) {
        for (Subscription subscription : List.copyOf(subscriptions.values())) {
            denial.apply(subscription.frame)
                    .ifPresent(reason -> end(subscription, FrameError.FORBIDDEN.name(), reason));
        }
    }

    void close() {
        subscriptions.values().forEach(subscription -> subscription.worker.close());
        subscriptions.clear();
    }

    private <T> void when(Subscription subscription, CompletionStage<T> result, Consumer<T> action) {
        result.whenComplete((value, failure) -> socket.execute(() -> {
            if (subscriptions.get(subscription.frame.id()) != subscription) {
                return;
            }
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause == null) {
                action.accept(value);
            } else if (cause instanceof SubscriptionException known) {
                end(subscription, known.code().name(), known.getMessage());
            } else {
                LOG.error("queue subscription failed", cause);
                end(subscription, FrameError.INTERNAL_ERROR.name(), "internal error; see the node's log");
            }
        }));
    }

    private void end(Subscription subscription, String code, String message) {
        subscriptions.remove(subscription.frame.id()).worker.close();
        out.accept(new ServerFrame.Error(subscription.frame.id(), code, message, true));
    }
}
