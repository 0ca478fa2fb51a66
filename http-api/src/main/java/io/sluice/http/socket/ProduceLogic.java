/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.stream.FlowShape;
import akka.stream.stage.AsyncCallback;
import akka.util.ByteString;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.grant.GrantedWrites;
import io.sluice.http.record.ProduceProblems;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Caller;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.Peer;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.socket.frame.FrameCodec;
import io.sluice.http.socket.frame.FrameException;
import io.sluice.http.socket.frame.ProduceFrame;
import io.sluice.http.socket.frame.ServerFrame;
import io.sluice.node.produce.Acks;
import io.sluice.node.produce.IdempotentProducer;
import io.sluice.node.produce.ProduceException;
import io.sluice.node.produce.ProduceRequest;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.node.produce.RecordProducer;
import io.sluice.node.produce.RecordResult;
import io.sluice.security.quota.QuotaType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link ProduceSession}. */
final class ProduceLogic extends GuardedLogic {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceLogic.class);

    /** For all replicas that must have the records. */
    private static final int TIMEOUT_MS = 30_000;

    /** Records and batches that are made of a message, compared with it. */
    private static final int MESSAGE_FACTOR = 2;

    /** Whatever is held for a frame is given back when its partitions have answered, which they do whether or not the socket is there. */
    private static final Peer PARTITIONS = onClose -> () -> {};

    private final RecordProducer producer;
    private final SchemaRecords schemas;
    private final MemoryBudget memory;
    private final Executor blocking;
    private final Sockets sockets;
    private final FrameCodec codec;
    private final Queue<ProduceEffect> effects = new ArrayDeque<>();
    private final ProduceSession session;
    private AsyncCallback<Answered> answered;
    /** Completes when all frames so far are with their partitions, or refused. */
    private CompletableFuture<?> handedOver = CompletableFuture.completedFuture(null);

    private record Answered(long number, ProduceOutcome outcome) {}

    ProduceLogic(
            FlowShape<ByteString, ByteString> shape,
            RecordProducer producer,
            SchemaRecords schemas,
            MemoryBudget memory,
            Executor blocking,
            Sockets sockets,
            FrameCodec codec,
            Caller caller) {
        super(shape, sockets, codec, sockets.options().maxProduceBytes(), caller);
        this.producer = producer;
        this.schemas = schemas;
        this.memory = memory;
        this.blocking = blocking;
        this.sockets = sockets;
        this.codec = codec;
        this.session = new ProduceSession(sockets.options().maxPendingBytes(), effects::add);
    }

    @Override
    public void preStart() {
        answered = createAsyncCallback(answer -> {
            session.onOutcome(answer.number(), answer.outcome());
            step();
        });
        // A new connection does not end a pause.
        charge(QuotaType.PRODUCE, 0);
        super.preStart();
    }

    @Override
    void onFrame(byte[] message) throws FrameException {
        charge(QuotaType.PRODUCE, message.length);
        session.onFrame(codec.readProduce(message));
    }

    @Override
    void onMalformed(FrameException malformed) {
        session.onMalformed(malformed);
    }

    @Override
    boolean wantsMore() {
        return session.wantsMore() && super.wantsMore();
    }

    @Override
    void onDemand() {
        // answers go as they come
    }

    @Override
    void onStop(Sockets.Stop why) {
        session.onStop(why.reason(), why.to(WebSocketRoute.PRODUCE));
    }

    @Override
    void onClosing() {
        // what partitions have is theirs
    }

    @Override
    void onStepped() {
        // nothing is counted
    }

    @Override
    void performEffects() {
        for (ProduceEffect effect = effects.poll(); effect != null; effect = effects.poll()) {
            if (effect instanceof ProduceEffect.Append append) {
                append(append.number(), append.frame());
            } else if (effect instanceof ProduceEffect.Send send) {
                if (send.frame() instanceof ServerFrame.NotProduced || send.frame() instanceof ServerFrame.Error) {
                    sockets.wrong();
                }
                refusals.sent(send.frame());
                send(codec.write(send.frame()));
            } else if (effect instanceof ProduceEffect.Close close) {
                close(close.code().code(), close.reason());
            }
        }
    }

    private void append(long number, ProduceFrame frame) {
        MemoryBudget.Hold hold = null;
        try {
            hold = memory.hold(
                    (long) MESSAGE_FACTOR * frame.sizeBytes(),
                    caller().subject().map(PARTITIONS::serving).orElse(PARTITIONS));
            IdempotentProducer named =
                    frame.producer() == null ? null : frame.producer().ownedBy(GrantedWrites.producerOwner(caller()));
            TopicInfo topic = GrantedWrites.topic(caller(), producer, frame.topic());
            MemoryBudget.Hold held = hold;
            CompletionStage<ProduceOutcome> written = frame.unencoded().isEmpty() && handedOver.isDone()
                    ? write(topic, frame.records(), named, frame.acks())
                    : encodeAndWrite(topic, frame, named);
            written.whenComplete((outcome, failure) -> {
                held.close();
                answered.invoke(new Answered(number, failure == null ? outcome : failed(failure)));
            });
        } catch (RuntimeException | Error e) {
            if (hold != null) {
                hold.close();
            }
            session.onOutcome(number, failed(e));
        }
    }

    private CompletionStage<ProduceOutcome> write(
            TopicInfo topic, List<ProducerRecord> records, IdempotentProducer named, Acks acks) {
        ProduceRequest production =
                producer.prepare(topic, GrantedWrites.records(caller(), topic, records, named), named);
        return ProduceProblems.afterWrite(production.send(acks, TIMEOUT_MS)).thenApply(done -> outcome(production));
    }

    /** Encoding is too much work for the socket's thread. Later frames wait for it, so that they keep their order. */
    private CompletionStage<ProduceOutcome> encodeAndWrite(
            TopicInfo topic, ProduceFrame frame, IdempotentProducer named) {
        SchemaRecords.Encoders encoders = schemas.encoders(MESSAGE_FACTOR, PARTITIONS);
        CompletableFuture<CompletionStage<ProduceOutcome>> writing = handedOver.thenCombineAsync(
                encoders.next(!frame.unencoded().isEmpty()),
                (earlier, encoder) -> write(topic, frame.encoded(encoder), named, frame.acks()),
                caller().timed(blocking));
        handedOver = writing.handle((written, failure) -> null);
        return writing.thenCompose(written -> written).whenComplete((outcome, failure) -> encoders.close());
    }

    private static ProduceOutcome outcome(ProduceRequest production) {
        ProduceException first = null;
        List<ServerFrame.Placed> records = new ArrayList<>();
        for (RecordResult result : production.results()) {
            ProduceException failure = result.failure();
            first = first == null ? failure : first;
            records.add(new ServerFrame.Placed(
                    result.partition(),
                    result.offset(),
                    result.duplicate(),
                    failure == null ? null : ProduceProblems.kind(failure).name()));
        }
        if (first == null) {
            return ProduceOutcome.written(records);
        }
        Problem problem = ProduceProblems.ofPartition(production, first);
        return new ProduceOutcome(problem.kind().name(), problem.detail(), records);
    }

    private static ProduceOutcome failed(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof ProblemException told) {
            // Clients retry BUSY, whether the memory of the node is used up or that of their subject.
            ProblemKind kind = told.problem().kind() == ProblemKind.OVER_QUOTA
                    ? ProblemKind.BUSY
                    : told.problem().kind();
            return ProduceOutcome.refused(kind.name(), told.problem().detail());
        }
        if (cause instanceof ProduceException refused) {
            Problem problem = ProduceProblems.of(refused);
            return ProduceOutcome.refused(problem.kind().name(), problem.detail());
        }
        if (cause instanceof RejectedExecutionException) {
            return ProduceOutcome.refused(ProblemKind.BUSY.name(), "Too many requests wait for a thread: retry later.");
        }
        LOG.error("producing failed", cause);
        return ProduceOutcome.refused(ProblemKind.INTERNAL.name(), "internal error; see the node's log");
    }
}
