/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.state;

import io.sluice.actors.coordinator.EventFormat;
import io.sluice.actors.coordinator.FieldReader;
import io.sluice.actors.coordinator.FieldWriter;
import io.sluice.actors.coordinator.MalformedRecordException;
import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.core.DeliveryState;
import io.sluice.actors.share.core.StateRange;
import io.sluice.actors.share.state.StateEvent.Content;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * The records of {@code __share_group_state}, in Kafka's format.
 *
 * <pre>
 *  key        int16 type (0 snapshot, 1 update) | string group | uuid topic | int32 partition
 *  snapshot   int16 version (0) | int32 snapshot epoch | int32 state epoch | int32 leader epoch | int64 start offset
 *             | int64 created ms | int64 written ms | ranges | tags: 0 = int32 finished records, 1000 = int64 incarnation,
 *             1001 = int32 partition and int32 leader epoch of the group's coordinator
 *  update     int16 version (0) | int32 snapshot epoch | int32 leader epoch | int64 start offset | ranges | tags: 0 as above
 *  ranges     compact array of (int64 first | int64 last | int8 state | int16 delivery count | tags: 1000 = int64 due ms,
 *             1001 = int32 redrives)
 * </pre>
 *
 * <p>A null value deletes the state. Tags 1000 and 1001 are Sluice's own, and Kafka's tools skip them.
 */
public final class StateRecords implements EventFormat<StateEvent> {
    private static final int SNAPSHOT = 0;
    private static final int UPDATE = 1;
    private static final int VERSION = 0;
    private static final int FINISHED_TAG = 0;
    private static final int INCARNATION_TAG = 1000;
    private static final int TERM_TAG = 1001;
    private static final int DUE_TAG = 1000;
    private static final int REDRIVES_TAG = 1001;

    @Override
    public byte[] key(StateEvent event) {
        return new FieldWriter()
                .int16(event instanceof StateEvent.Update ? UPDATE : SNAPSHOT)
                .string(event.key().group())
                .uuid(event.key().topicId())
                .int32(event.key().partition())
                .toByteArray();
    }

    @Override
    public byte[] value(StateEvent event) {
        FieldWriter out = new FieldWriter().int16(VERSION);
        if (event instanceof StateEvent.Update update) {
            Content content = update.content();
            out.int32(content.snapshotEpoch()).int32(content.leaderEpoch()).int64(content.startOffset());
            return writeRest(out, content, 1).toByteArray();
        } else if (event instanceof StateEvent.Snapshot snapshot) {
            Content content = snapshot.content();
            out.int32(content.snapshotEpoch())
                    .int32(snapshot.origin().stateEpoch())
                    .int32(content.leaderEpoch());
            out.int64(content.startOffset())
                    .int64(snapshot.origin().createdMs())
                    .int64(snapshot.writtenMs());
            byte[] incarnation =
                    new FieldWriter().int64(snapshot.origin().incarnation()).toByteArray();
            CoordinatorTerm term = snapshot.origin().term();
            return writeRest(out, content, 3)
                    .tagged(INCARNATION_TAG, incarnation)
                    .tagged(
                            TERM_TAG,
                            new FieldWriter()
                                    .int32(term.partition())
                                    .int32(term.leaderEpoch())
                                    .toByteArray())
                    .toByteArray();
        }
        return null;
    }

    private static FieldWriter writeRest(FieldWriter out, Content content, int tags) {
        out.unsignedVarint(content.ranges().size() + 1);
        for (StateRange range : content.ranges()) {
            out.int64(range.first()).int64(range.last());
            out.int8(range.state().code()).int16(range.deliveryCount());
            out.unsignedVarint((range.hasDueTime() ? 1 : 0) + (range.redrives() > 0 ? 1 : 0));
            if (range.hasDueTime()) {
                out.tagged(DUE_TAG, new FieldWriter().int64(range.dueMs()).toByteArray());
            }
            if (range.redrives() > 0) {
                out.tagged(
                        REDRIVES_TAG, new FieldWriter().int32(range.redrives()).toByteArray());
            }
        }
        return out.unsignedVarint(tags)
                .tagged(
                        FINISHED_TAG,
                        new FieldWriter().int32(content.finished()).toByteArray());
    }

    @Override
    public StateEvent read(ByteBuffer keyBytes, ByteBuffer value) {
        if (keyBytes == null) {
            throw new MalformedRecordException("the record has no key");
        }
        FieldReader keyFields = new FieldReader(keyBytes);
        int type = keyFields.int16();
        if (type != SNAPSHOT && type != UPDATE) {
            return null;
        }
        ShareKey key = new ShareKey(keyFields.string(), keyFields.uuid(), keyFields.int32());
        if (value == null) {
            return new StateEvent.Deleted(key);
        }
        FieldReader in = new FieldReader(value);
        return in.int16() == VERSION ? readValue(key, in, type == SNAPSHOT) : null;
    }

    private static StateEvent readValue(ShareKey key, FieldReader in, boolean snapshot) {
        int snapshotEpoch = in.int32();
        int stateEpoch = snapshot ? in.int32() : 0;
        int leaderEpoch = in.int32();
        long startOffset = in.int64();
        long createdMs = snapshot ? in.int64() : 0;
        long writtenMs = snapshot ? in.int64() : 0;
        List<StateRange> ranges = in.compactArray(StateRecords::readRange);
        Map<Integer, FieldReader> tags = in.tags();
        int finished = tags.containsKey(FINISHED_TAG) ? tags.get(FINISHED_TAG).int32() : -1;
        long incarnation =
                tags.containsKey(INCARNATION_TAG) ? tags.get(INCARNATION_TAG).int64() : 0;
        FieldReader termTag = tags.get(TERM_TAG);
        CoordinatorTerm term =
                termTag == null ? CoordinatorTerm.UNKNOWN : new CoordinatorTerm(termTag.int32(), termTag.int32());
        Content content = new Content(snapshotEpoch, leaderEpoch, startOffset, finished, ranges);
        return snapshot
                ? new StateEvent.Snapshot(
                        key, new StateEvent.Origin(term, stateEpoch, incarnation, createdMs), writtenMs, content)
                : new StateEvent.Update(key, content);
    }

    private static StateRange readRange(FieldReader in) {
        long first = in.int64();
        long last = in.int64();
        DeliveryState state = DeliveryState.of(in.int8());
        int count = in.int16();
        Map<Integer, FieldReader> tags = in.tags();
        return new StateRange(
                first,
                last,
                state,
                count,
                tags.containsKey(DUE_TAG) ? tags.get(DUE_TAG).int64() : StateRange.NO_DELAY,
                tags.containsKey(REDRIVES_TAG) ? tags.get(REDRIVES_TAG).int32() : 0);
    }
}
