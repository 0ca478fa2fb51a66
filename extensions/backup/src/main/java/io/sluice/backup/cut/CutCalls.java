/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.backup.cut.CutRequest.Step;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.node.ServiceContext;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Carries the requests of cuts between nodes. Thread-safe.
 *
 * <pre>
 *   request    i8 step, i32 coordinator, i64 serial, i32 attempt, list of (uuid topic, i32 partition)
 *   response   string problem, null if there is none
 * </pre>
 */
final class CutCalls {
    private static final RelayLimits LIMITS = new RelayLimits(10_000, 65_536, "limit");

    static final int TIMEOUT_MS = 30_000;

    private final RequestRelay<CutRequest, Response> relay;

    private record Response(String problem, boolean timedOut) {}

    CutCalls(ServiceContext context, Function<CutRequest, CompletableFuture<?>> server) {
        relay = new RequestRelay<>(
                new Relayed(server),
                new RelayLink(
                        context.tree().services(),
                        "backup-cut",
                        context.peers(),
                        LIMITS,
                        new RelayMeters(),
                        Optional.empty()));
    }

    /** Fails with a reason for users: a {@link TimeoutException} if the node is silent, else an {@link IOException}. */
    CompletableFuture<Void> ask(int node, CutRequest request) {

        return relay.ask(node, request, TIMEOUT_MS).thenAccept(response -> {
            if (response.problem() != null) {
                String reason = "node " + node + ": " + response.problem();
                throw new CompletionException(
                        response.timedOut() ? new TimeoutException(reason) : new IOException(reason));
            }
        });
    }

    private record Relayed(Function<CutRequest, CompletableFuture<?>> server)
            implements RelayedService<CutRequest, Response> {
        @Override
        public void submit(CutRequest request, Consumer<Response> reply) {
            var unused = server.apply(request)
                    .whenComplete((done, failure) ->
                            reply.accept(new Response(failure == null ? null : reason(failure), false)));
        }

        private static String reason(Throwable failure) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return cause.getMessage() == null ? cause.toString() : cause.getMessage();
        }

        @Override
        public Response failed(CutRequest request, ErrorCode error) {
            if (error != ErrorCode.REQUEST_TIMED_OUT) {
                return new Response("it can't be reached", false);
            }

            return new Response("it does not answer", true);
        }

        @Override
        public String subject(CutRequest request) {
            return request.step().name();
        }

        @Override
        public byte[] encode(CutRequest request) {
            return new ByteWriter()
                    .i8(request.step().code)
                    .i32(request.cut().coordinator())
                    .i64(request.cut().serial())
                    .i32(request.cut().attempt())
                    .list(
                            request.partitions(),
                            (out, key) -> out.uuid(key.topicId()).i32(key.partition()))
                    .toBytes();
        }

        @Override
        public CutRequest decode(byte[] bytes) {
            return ByteReader.readAll(
                    bytes,
                    in -> new CutRequest(
                            step(in.i8()),
                            new CutId(in.i32(), in.i64(), in.i32()),
                            in.list(key -> new ReplicaKey(key.uuid(), key.i32()))));
        }

        private static Step step(int code) {
            return Arrays.stream(Step.values())
                    .filter(step -> step.code == code)
                    .findAny()
                    .orElseThrow(() -> new MetadataFormatException("unknown step " + code));
        }

        @Override
        public byte[] encodeResponse(CutRequest request, Response response) {
            return new ByteWriter().string(response.problem()).toBytes();
        }

        @Override
        public Response decodeResponse(CutRequest request, byte[] bytes) {
            return new Response(ByteReader.readAll(bytes, ByteReader::string), false);
        }
    }
}
