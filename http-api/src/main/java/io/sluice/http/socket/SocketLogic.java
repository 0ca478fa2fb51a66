/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.stream.FlowShape;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AsyncCallback;
import akka.util.ByteString;
import io.sluice.actors.subscription.AnswerMemory;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.http.grant.GrantedReads;
import io.sluice.http.query.QuerySource;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.socket.frame.ClientFrame;
import io.sluice.http.socket.frame.FrameCodec;
import io.sluice.http.socket.frame.FrameError;
import io.sluice.http.socket.frame.FrameException;
import io.sluice.http.socket.frame.From;
import io.sluice.http.socket.frame.Projection;
import io.sluice.http.socket.frame.ServerFrame;
import io.sluice.log.ErrorCode;
import io.sluice.queues.worker.Queues;
import io.sluice.queues.worker.Worker;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaType;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link SocketSession}: subscriptions are fused with the socket. Frames with records are made one at a time, when the socket takes bytes.
 */
final class SocketLogic extends GuardedLogic {
    private static final Logger LOG = LoggerFactory.getLogger(SocketLogic.class);

    private enum Timer {
        PROGRESS
    }

    private final Subscriptions subscriptions;
    private final SchemaRecords schemas;
    private final Sockets sockets;
    private final FrameCodec codec;

    private final Queue<SocketEffect> effects = new ArrayDeque<>();
    private final Map<String, Running> running = new HashMap<>();
    private final SocketSession session;
    private final SocketQueues queues;
    private final SocketQueries queries;
    private final SubjectSubscriptions ofSubject = new SubjectSubscriptions();
    private AsyncCallback<Began> began;
    private AsyncCallback<Runnable> later;

    private int counted;
    private long countedCredit;
    private int countedLacking;
    private boolean progressScheduled;

    /**
     * Where a subscription began, or what its group has given it begins.
     *
     * @param assignment which one it is of; late news of one before are of no use
     */
    private record Began(Running running, int assignment, Positions positions) {}

    SocketLogic(
            FlowShape<ByteString, ByteString> shape,
            Subscriptions subscriptions,
            Queues queues,
            QuerySource queries,
            AnswerMemory memory,
            SchemaRecords schemas,
            Sockets sockets,
            FrameCodec codec,
            Caller caller) {
        super(shape, sockets, codec, sockets.options().maxFrameBytes(), caller);
        this.subscriptions = subscriptions;
        this.schemas = schemas;
        this.sockets = sockets;
        this.codec = codec;
        this.session = new SocketSession(sockets.options(), effects::add);
        Consumer<ServerFrame> out = frame -> effects.add(new SocketEffect.Send(frame));
        Executor socket = task -> later.invoke(() -> {
            task.run();
            step();
        });
        this.queues = new SocketQueues(queues, out, socket, () -> failStage(Worker.eviction()));
        this.queries = new SocketQueries(queries, memory, sockets.options().maxRecordsBytes(), out, socket);
    }

    @Override
    public void preStart() {
        began = createAsyncCallback(this::onBegan);
        later = createAsyncCallback(Runnable::run);
        // A new connection does not end a pause.
        charge(QuotaType.FETCH, 0);
        super.preStart();
    }

    @Override
    public void postStop() {
        super.postStop();
        ofSubject.retain(0, 0);
        sockets.subscriptionsChanged(-counted, -countedCredit, -countedLacking);
    }

    @Override
    void onFrame(byte[] message) throws FrameException {
        ClientFrame frame = codec.read(message);
        if (frame instanceof ClientFrame.Subscribe subscribe) {
            subscribe(subscribe);
        } else if (frame instanceof ClientFrame.Query query) {
            if (!query.request().has("sql") && caller().grant().isEmpty()) {
                throw new FrameException(query.id(), "sql: missing");
            }
            if (admits(query.id(), true)) {
                queries.open(query, caller(), materializer());
            }
        } else if (caller().grant().isPresent()
                && (frame instanceof ClientFrame.Commit || frame instanceof ClientFrame.Acknowledge)) {
            effects.add(new SocketEffect.Send(new ServerFrame.Error(
                    frame.id(), FrameError.FORBIDDEN.name(), noGroups().getMessage(), false)));
        } else if (queries.ids().contains(frame.id())) {
            queries.onFrame(frame);
        } else if (queues.ids().contains(frame.id())) {
            queues.onFrame(frame);
        } else {
            session.onFrame(frame);
        }
    }

    private boolean admits(String id, boolean isQuery) {
        Set<String> others = new HashSet<>(queues.ids());
        others.addAll(queries.ids());
        if (!session.admits(id, others)) {
            return false;
        }
        count();
        Optional<String> refusal = caller().subject().flatMap(subject -> ofSubject.add(subject, isQuery));
        refusal.ifPresent(reason -> effects.add(new SocketEffect.Send(
                new ServerFrame.Error(id, FrameError.TOO_MANY_SUBSCRIPTIONS.name(), reason, true))));
        return refusal.isEmpty();
    }

    private void subscribe(ClientFrame.Subscribe frame) {
        if (!admits(frame.id(), false)) {
            return;
        }
        Optional<ServerFrame.Error> error = refusal(frame)
                .map(problem -> new ServerFrame.Error(
                        frame.id(),
                        problem.kind().isPassing()
                                ? ErrorCode.COORDINATOR_NOT_AVAILABLE.name()
                                : FrameError.FORBIDDEN.name(),
                        problem.detail(),
                        true));
        if (error.isPresent()) {
            effects.add(new SocketEffect.Send(error.get()));
        } else if (frame.from() instanceof From.Share share) {
            queues.subscribe(frame, share, decoder(frame.projection()));
        } else {
            session.onFrame(frame);
        }
    }

    private Optional<String> denial(ClientFrame.Subscribe frame) {
        return refusal(frame).map(Problem::detail);
    }

    /** The reason why the client may not have a subscription. It looks nothing up, so it does not reveal what exists. */
    private Optional<Problem> refusal(ClientFrame.Subscribe frame) {
        try {
            requireGranted(frame.topics(), frame.projection());
            if (caller().grant().isPresent() && !(frame.from() instanceof From.At)) {
                throw noGroups();
            } else if (frame.from() instanceof From.Group group) {
                caller().require(Operation.READ, Resource.group(group.group()));
            } else if (frame.from() instanceof From.Share share) {
                caller().require(Operation.READ, Resource.group(share.group()));
            }
            frame.topics().forEach(topic -> caller().require(Operation.READ, Resource.topic(topic.topic())));
            return Optional.empty();
        } catch (ProblemException denied) {
            return Optional.of(denied.problem());
        }
    }

    private GrantedReads requireGranted(List<TopicSelection> topics, Projection projection) {
        return GrantedReads.require(caller(), topics, projection.keyEncoding(), projection.valueEncoding());
    }

    private ProblemException noGroups() {
        return caller().forbidden("A grant allows no groups and no queues.");
    }

    @Override
    void onGrantChanged(Grant before, Grant now) {
        session.judge(FrameError.FORBIDDEN, this::denial);
        session.judge(
                FrameError.GRANT_CHANGED,
                frame -> frame.topics().stream()
                        .map(TopicSelection::topic)
                        .filter(topic -> !before.read(topic).equals(now.read(topic)))
                        .findFirst()
                        .map(topic -> "the new grant allows other records of " + topic + ": subscribe again"));
        if (!before.query().equals(now.query())) {
            queries.failAll(
                    now.query().isPresent() ? FrameError.GRANT_CHANGED : FrameError.FORBIDDEN,
                    "the new grant does not have this query");
        }
    }

    @Override
    void onRightsChanged() {
        session.judge(FrameError.FORBIDDEN, this::denial);
        queues.judge(this::denial);
    }

    @Override
    void onMalformed(FrameException malformed) {
        session.onMalformed(malformed);
    }

    @Override
    boolean wantsMore() {
        return queues.wantsMore() && super.wantsMore();
    }

    @Override
    void onDemand() {
        session.onDemand(maySendRecords());
        queues.onDemand(maySendRecords());
        queries.onDemand(maySendRecords());
    }

    @Override
    void onKeepAlive() {
        session.advance(this::advanced);
        session.onKeepAlive();
        queues.onKeepAlive();
        queries.onKeepAlive();
    }

    @Override
    void onStop(Sockets.Stop why) {
        // Otherwise each client would scan these offsets again on the next node.
        session.advance(this::advanced).forEach(progress -> effects.add(new SocketEffect.Send(progress)));
        session.onStop(why.reason(), why.to(WebSocketRoute.SUBSCRIBE));
    }

    @Override
    void onClosing() {
        running.values().forEach(Running::cancel);
        running.clear();
        queues.close();
        queries.close();
    }

    @Override
    void onStepped() {
        count();
        if (!progressScheduled && !isClosing() && session.wantsProgress()) {
            progressScheduled = true;
            scheduleOnce(Timer.PROGRESS, sockets.options().progressInterval());
        }
    }

    private void count() {
        int now = session.subscriptions() + queues.ids().size() + queries.ids().size();
        ofSubject.retain(now, queries.ids().size());
        long credit = session.recordCredit();
        int lacking = session.lackingCredit();
        if (now != counted || credit != countedCredit || lacking != countedLacking) {
            sockets.subscriptionsChanged(now - counted, credit - countedCredit, lacking - countedLacking);
            counted = now;
            countedCredit = credit;
            countedLacking = lacking;
        }
    }

    @Override
    void onOtherTimer(Object timer) {
        if (timer != Timer.PROGRESS) {
            super.onOtherTimer(timer);
            return;
        }
        progressScheduled = false;
        session.onProgressDue();
        step();
    }

    @Override
    void performEffects() {
        for (SocketEffect effect = effects.poll(); effect != null; effect = effects.poll()) {
            if (effect instanceof SocketEffect.SendBatch send) {
                ByteString framed = codec.onWire(send.frame(), send.batch());
                charge(QuotaType.FETCH, framed.size());
                sendFramed(framed);
            } else if (effect instanceof SocketEffect.Pull pull) {
                Running subscription = running.get(pull.id());
                if (subscription != null) {
                    subscription.inlet.pull();
                }
            } else if (effect instanceof SocketEffect.Send send) {
                if (send.frame() instanceof ServerFrame.Error || send.frame() instanceof ServerFrame.QueryFailed) {
                    sockets.wrong();
                }
                refusals.sent(send.frame());
                ByteString message = codec.write(send.frame());
                if (send.frame() instanceof ServerFrame.Records
                        || send.frame() instanceof ServerFrame.Delivered
                        || send.frame() instanceof ServerFrame.Rows) {
                    charge(QuotaType.FETCH, message.size());
                }
                send(message);
            } else if (effect instanceof SocketEffect.Open open) {
                open(open.id(), open.request(), open.projection());
            } else if (effect instanceof SocketEffect.FindEnds find) {
                Running subscription = running.get(find.id());
                if (subscription != null) {
                    subscription.findEnds();
                }
            } else if (effect instanceof SocketEffect.Commit commit) {
                commit(commit.id(), commit.positions());
            } else if (effect instanceof SocketEffect.Cancel cancel) {
                Running subscription = running.remove(cancel.id());
                if (subscription != null) {
                    subscription.cancel();
                }
            } else if (effect instanceof SocketEffect.Close close) {
                close(close.code().code(), close.reason());
            }
        }
    }

    // --- subscriptions

    /** A subscription of the engine, fused with the socket. */
    private final class Running {
        private final String id;
        private final SubSinkInlet<SubscriptionEvent> inlet = new SubSinkInlet<>("subscription");
        private SubscriptionControl control;
        private int assignment;
        private boolean over;

        private Running(String id) {
            this.id = id;
            inlet.setHandler(new AbstractInHandler() {
                @Override
                public void onPush() {
                    SubscriptionEvent event = inlet.grab();
                    if (!over) {
                        session.onEvent(id, event);
                        step();
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    ended(FrameError.ENDED.name(), "the subscription has ended");
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    failed(failure);
                }
            });
        }

        /** In order with the elements, which reach this stage as callbacks too. */
        private void reassigned(CompletionStage<Positions> begins) {
            later.invoke(() -> {
                if (over) {
                    return;
                }
                int mine = ++assignment;
                session.onReassigned(id);
                begins.thenAccept(positions -> began.invoke(new Began(this, mine, positions)));
            });
        }

        private void findEnds() {
            control.ends()
                    .whenComplete((ends, failure) -> later.invoke(() -> {
                        if (over) {
                            return;
                        }
                        if (failure == null) {
                            session.onEnds(id, ends);
                            step();
                        } else {
                            inlet.cancel();
                            failed(failure instanceof CompletionException ? failure.getCause() : failure);
                        }
                    }));
        }

        private void cancel() {
            over = true;
            inlet.cancel();
        }

        private void failed(Throwable failure) {
            if (failure instanceof SubscriptionException known && known.code() == SubscriptionException.Code.EVICTED) {
                // An error frame would wait behind the frames whose memory is needed. The client connects again.
                failStage(known);
            } else if (failure instanceof SubscriptionException known) {
                ended(known.code().name(), known.getMessage());
            } else {
                LOG.error("subscription failed", failure);
                ended(FrameError.INTERNAL_ERROR.name(), "internal error; see the node's log");
            }
        }

        private void ended(String code, String message) {
            if (!over) {
                over = true;
                running.remove(id);
                session.onEnded(id, code, message);
                step();
            }
        }
    }

    private Positions advanced(String id, Positions sent) {
        Running subscription = running.get(id);
        return subscription == null ? sent : subscription.control.advance(sent);
    }

    private RecordDecoder decoder(Projection projection) {
        return schemas.decoder(projection.keyEncoding(), projection.valueEncoding());
    }

    private void open(String id, SubscriptionRequest request, Projection projection) {
        Running subscription = new Running(id);
        running.put(id, subscription);
        try {
            subscription.control = subscriptions
                    .decoding(decoder(projection))
                    .subscribe(requireGranted(request.topics(), projection).restrict(request))
                    .to(subscription.inlet.sink())
                    .run(subFusingMaterializer());
            subscription.control.onReassigned(subscription::reassigned);
            subscription.control.started().thenAccept(positions -> began.invoke(new Began(subscription, 0, positions)));
        } catch (RuntimeException | Error e) {
            subscription.failed(e);
        }
    }

    private void commit(String id, Positions positions) {
        Running subscription = running.get(id);
        if (subscription == null || subscription.control == null) {
            return;
        }
        subscription
                .control
                .commit(positions)
                .whenComplete((done, failure) -> later.invoke(() -> {
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    if (cause == null) {
                        session.onCommitted(id, positions, null, null);
                    } else if (cause instanceof SubscriptionException known) {
                        session.onCommitted(id, positions, known.code().name(), known.getMessage());
                    } else {
                        session.onCommitted(
                                id,
                                positions,
                                SubscriptionException.Code.COMMIT_REFUSED.name(),
                                "the group did not answer in time");
                    }
                    step();
                }));
    }

    /** A start that fails also fails the stream, which is told to the inlet. */
    private void onBegan(Began start) {
        if (!start.running().over && start.assignment() == start.running().assignment) {
            session.onOpened(start.running().id, start.positions());
            step();
        }
    }
}
