/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.core.DeliveryState;
import io.sluice.actors.share.core.Progress;
import io.sluice.actors.share.core.StateRange;
import io.sluice.actors.share.state.StateCoordinators;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.share.state.StateResponse;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.function.Consumer;

/**
 * Serves the requests that a relay brings to the share state on this node. A request is an i8 type, a {@linkplain ShareFields key} and these fields:
 *
 * <pre>
 *   0 Initialize   term, i32 stateEpoch, i64 startOffset
 *   1 Delete       term, i32 stateEpoch
 *   2 Read         i32 leaderEpoch, i64 initialOffset, i64 fromOffset
 *   3 Write        i32 leaderEpoch, i64 incarnation, ranges
 *   4 Summarize    i64 logStartOffset
 *
 *   response       i16 error, i64 incarnation, i64 startOffset, i64 finished, i64 failed, i64 redriven, i64 firstUnfinished, ranges, i64 lastDueMs
 *   term           i32 partition, i32 leaderEpoch
 *   ranges         list of (i64 first, i64 last, i8 state, i16 deliveryCount, i64 dueMs, i32 redrives)
 * </pre>
 */
public record StateService(StateCoordinators coordinators) implements RelayedService<StateRequest, StateResponse> {
    private static final int INITIALIZE = 0;
    private static final int DELETE = 1;
    private static final int READ = 2;
    private static final int WRITE = 3;
    private static final int SUMMARIZE = 4;

    @Override
    public void submit(StateRequest request, Consumer<StateResponse> reply) {
        coordinators.submit(request, reply);
    }

    @Override
    public StateResponse failed(StateRequest request, ErrorCode error) {
        return StateResponse.of(error);
    }

    @Override
    public String subject(StateRequest request) {
        return request.key().group();
    }

    @Override
    public byte[] encode(StateRequest request) {
        ShareKey key = request.key();
        if (request instanceof StateRequest.Write write) {
            return ShareFields.request(WRITE, key)
                    .i32(write.leaderEpoch())
                    .i64(write.incarnation())
                    .list(write.ranges(), StateService::writeRange)
                    .toBytes();
        } else if (request instanceof StateRequest.Read read) {
            return ShareFields.request(READ, key)
                    .i32(read.leaderEpoch())
                    .i64(read.initialOffset())
                    .i64(read.fromOffset())
                    .toBytes();
        } else if (request instanceof StateRequest.Initialize initialize) {
            return ShareFields.request(INITIALIZE, key)
                    .i32(initialize.term().partition())
                    .i32(initialize.term().leaderEpoch())
                    .i32(initialize.stateEpoch())
                    .i64(initialize.startOffset())
                    .toBytes();
        } else if (request instanceof StateRequest.Delete delete) {
            return ShareFields.request(DELETE, key)
                    .i32(delete.term().partition())
                    .i32(delete.term().leaderEpoch())
                    .i32(delete.stateEpoch())
                    .toBytes();
        }
        return ShareFields.request(SUMMARIZE, key)
                .i64(((StateRequest.Summarize) request).logStartOffset())
                .toBytes();
    }

    @Override
    public StateRequest decode(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            int type = in.i8();
            ShareKey key = ShareFields.key(in);
            return switch (type) {
                case INITIALIZE ->
                    new StateRequest.Initialize(key, new CoordinatorTerm(in.i32(), in.i32()), in.i32(), in.i64());
                case DELETE -> new StateRequest.Delete(key, new CoordinatorTerm(in.i32(), in.i32()), in.i32());
                case READ -> new StateRequest.Read(key, in.i32(), in.i64(), in.i64());
                case WRITE -> new StateRequest.Write(key, in.i32(), in.i64(), in.list(StateService::readRange));
                case SUMMARIZE -> new StateRequest.Summarize(key, in.i64());
                default -> throw ShareFields.unknown(type);
            };
        });
    }

    @Override
    public byte[] encodeResponse(StateRequest request, StateResponse response) {
        Progress.Summary summary = response.summary();
        return new ByteWriter()
                .i16(response.error().code())
                .i64(response.incarnation())
                .i64(summary.startOffset())
                .i64(summary.finished())
                .i64(summary.failed())
                .i64(summary.redriven())
                .i64(summary.firstUnfinished())
                .list(response.ranges(), StateService::writeRange)
                .i64(response.lastDueMs())
                .toBytes();
    }

    @Override
    public StateResponse decodeResponse(StateRequest request, byte[] bytes) {
        return ByteReader.readAll(
                bytes,
                in -> new StateResponse(
                        ErrorCode.of(in.i16()),
                        in.i64(),
                        new Progress.Summary(in.i64(), in.i64(), in.i64(), in.i64(), in.i64()),
                        in.list(StateService::readRange),
                        in.i64()));
    }

    private static void writeRange(ByteWriter out, StateRange range) {
        out.i64(range.first())
                .i64(range.last())
                .i8(range.state().code())
                .i16(range.deliveryCount())
                .i64(range.dueMs())
                .i32(range.redrives());
    }

    private static StateRange readRange(ByteReader in) {
        return new StateRange(in.i64(), in.i64(), DeliveryState.of(in.i8()), in.i16(), in.i64(), in.i32());
    }
}
