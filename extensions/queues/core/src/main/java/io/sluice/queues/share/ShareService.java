/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.ShareResponse.Delays;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.share.leader.SharePartitions;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.List;
import java.util.function.Consumer;

/**
 * Serves the requests that a relay brings to the share partitions of this node. A request is an i8 type, a {@linkplain ShareFields key} and these fields. A
 * response is an i16 error, a string message and these fields:
 *
 * <pre>
 *                  request                                                response
 *   0 Acquire      uuid owner, i32 maxRecords, i32 maxBytes, i32 lockMs,  i32 lockMs, list of range, i8 suspect
 *                  i8 takesSuspects
 *   1 Await
 *   2 Acknowledge  uuid owner, list of (i64 first, i64 last, i8 type, i64 delayMs)
 *   3 Release      uuid owner, i8 unused
 *   4 Verify
 *   5 Describe                                                            i64 start, i32 leaderEpoch, i64 lag, i64 acquired, i64 failed, delays, list of i64 retry
 *   6 Undo         uuid owner, list of range
 *   7 Redrive      i64 offset, i32 redrives, i8 validateOnly              i8 duplicate
 *
 *   delays         i64 records, i64 nextDueMs, i8 windowFull, i64 finished, i64 firstAvailable
 * </pre>
 */
record ShareService(SharePartitions partitions) implements RelayedService<ShareRequest<?>, ShareResponse> {
    private static final List<Suspect> SUSPECTS = List.of(Suspect.values());
    private static final int ACQUIRE = 0;
    private static final int AWAIT = 1;
    private static final int ACKNOWLEDGE = 2;
    private static final int RELEASE = 3;
    private static final int VERIFY = 4;
    private static final int DESCRIBE = 5;
    private static final int UNDO = 6;
    private static final int REDRIVE = 7;

    @Override
    public void submit(ShareRequest<?> request, Consumer<ShareResponse> reply) {
        partitions.submit(request, reply);
    }

    @Override
    public void abandon(ShareRequest<?> request, Consumer<ShareResponse> reply) {
        partitions.abandon(request, reply);
    }

    @Override
    public ShareResponse failed(ShareRequest<?> request, ErrorCode error) {
        return request.failed(error, null);
    }

    @Override
    public String subject(ShareRequest<?> request) {
        return request.key().group();
    }

    @Override
    public byte[] encode(ShareRequest<?> request) {
        ShareKey key = request.key();
        if (request instanceof ShareRequest.Acquire acquire) {
            return ShareFields.request(ACQUIRE, key)
                    .uuid(acquire.owner())
                    .i32(acquire.maxRecords())
                    .i32(acquire.maxBytes())
                    .i32(acquire.lockMs())
                    .i8(acquire.takesSuspects() ? 1 : 0)
                    .toBytes();
        } else if (request instanceof ShareRequest.Acknowledge acknowledge) {
            return ShareFields.request(ACKNOWLEDGE, key)
                    .uuid(acknowledge.owner())
                    .list(
                            acknowledge.acknowledgements(),
                            (out, each) -> out.i64(each.first())
                                    .i64(each.last())
                                    .i8(each.type().code())
                                    .i64(each.delayMs()))
                    .toBytes();
        } else if (request instanceof ShareRequest.Release release) {
            return ShareFields.request(RELEASE, key)
                    .uuid(release.owner())
                    .i8(release.unused() ? 1 : 0)
                    .toBytes();
        } else if (request instanceof ShareRequest.Redrive redrive) {
            return ShareFields.request(REDRIVE, key)
                    .i64(redrive.offset())
                    .i32(redrive.redrives())
                    .i8(redrive.validateOnly() ? 1 : 0)
                    .toBytes();
        } else if (request instanceof ShareRequest.Undo undo) {
            return ShareFields.request(UNDO, key)
                    .uuid(undo.owner())
                    .list(undo.ranges(), ShareFields::writeRange)
                    .toBytes();
        } else if (request instanceof ShareRequest.Await) {
            return ShareFields.request(AWAIT, key).toBytes();
        }
        return ShareFields.request(request instanceof ShareRequest.Verify ? VERIFY : DESCRIBE, key)
                .toBytes();
    }

    @Override
    public ShareRequest<?> decode(byte[] bytes) {
        return ByteReader.readAll(bytes, ShareService::read);
    }

    private static ShareRequest<?> read(ByteReader in) {
        int type = in.i8();
        ShareKey key = ShareFields.key(in);
        return switch (type) {
            case ACQUIRE -> new ShareRequest.Acquire(key, in.uuid(), in.i32(), in.i32(), in.i32(), in.i8() != 0);
            case AWAIT -> new ShareRequest.Await(key);
            case ACKNOWLEDGE ->
                new ShareRequest.Acknowledge(
                        key,
                        in.uuid(),
                        in.list(each -> new Acknowledgement(
                                each.i64(), each.i64(), Acknowledgement.Type.of(each.i8()), each.i64())));
            case RELEASE -> new ShareRequest.Release(key, in.uuid(), in.i8() != 0);
            case REDRIVE -> new ShareRequest.Redrive(key, in.i64(), in.i32(), in.i8() != 0);
            case VERIFY -> new ShareRequest.Verify(key);
            case DESCRIBE -> new ShareRequest.Describe(key);
            case UNDO -> new ShareRequest.Undo(key, in.uuid(), in.list(ShareFields::readRange));
            default -> throw ShareFields.unknown(type);
        };
    }

    @Override
    public byte[] encodeResponse(ShareRequest<?> request, ShareResponse response) {
        ByteWriter out = new ByteWriter().i16(response.error().code()).string(response.message());
        if (response instanceof ShareResponse.Acquired acquired) {
            out.i32(acquired.lockMs()).list(acquired.ranges(), ShareFields::writeRange);
            out.i8(SUSPECTS.indexOf(acquired.suspect()));
        } else if (response instanceof ShareResponse.Redriven redriven) {
            out.i8(redriven.duplicate() ? 1 : 0);
        } else if (response instanceof ShareResponse.Described described) {
            out.i64(described.startOffset()).i32(described.leaderEpoch());
            out.i64(described.lag()).i64(described.acquired()).i64(described.failed());
            Delays delays = described.delays();

            out.i64(delays.records()).i64(delays.nextDueMs()).i8(delays.windowFull() ? 1 : 0);
            out.i64(delays.finished()).i64(delays.firstAvailable());
            out.list(described.retries(), ByteWriter::i64);
        }
        return out.toBytes();
    }

    @Override
    public ShareResponse decodeResponse(ShareRequest<?> request, byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            ErrorCode error = ErrorCode.of(in.i16());
            String message = in.string();
            if (request instanceof ShareRequest.Acquire) {
                return new ShareResponse.Acquired(
                        error, message, in.i32(), in.list(ShareFields::readRange), SUSPECTS.get(in.i8()));
            } else if (request instanceof ShareRequest.Redrive) {
                return new ShareResponse.Redriven(error, message, in.i8() != 0);
            }
            return request instanceof ShareRequest.Describe
                    ? new ShareResponse.Described(
                            error,
                            message,
                            in.i64(),
                            in.i32(),
                            in.i64(),
                            in.i64(),
                            in.i64(),
                            readDelays(in),
                            in.list(ByteReader::i64))
                    : new ShareResponse.Done(error, message);
        });
    }

    private static Delays readDelays(ByteReader in) {
        return new Delays(in.i64(), in.i64(), in.i8() != 0, in.i64(), in.i64());
    }
}
