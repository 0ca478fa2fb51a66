/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.state;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.TopicFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The binary form of a session's state, in records and between nodes. The types are those of {@link ByteWriter}.
 *
 * <pre>
 *   state          list of subscription, positions, list of inFlight, receipts
 *   subscription   string shareName, string filter, i8 qos, flag noLocal, flag retainAsPublished, i32 identifier,
 *                  positions since, string retainedAfter
 *   inFlight       i16 packetId, i8 qos, flag released, partition, i64 offset, string retainedTopic
 *   receipts       list of (i16 first, i16 last packet id), list of (i16 packetId, uuid producer, i64 sequence,
 *                  i32 partition), optional uuid producer, i64 nextSequence
 *   positions      list of (partition, i64 offset)
 *   backlog        list of (partition, list of i64: each range's first offset and the one after its last)
 *   partition      uuid topicId, i32 partition
 *   flag           i8: 0 or 1
 *   optional X     flag, and X if it is 1
 * </pre>
 */
public final class StateFields {
    private StateFields() {}

    public static void write(ByteWriter out, SessionState state) {
        out.list(state.subscriptions(), StateFields::writeSubscription);
        writePositions(out, state.positions());
        out.list(state.inFlight(), (to, each) -> {
            to.i16(each.packetId()).i8(each.qos()).i8(each.released() ? 1 : 0);
            writePartition(to, each.partition()).i64(each.offset()).string(each.retainedTopic());
        });
        writeReceipts(out, state.receipts());
    }

    public static SessionState read(ByteReader in) {
        return new SessionState(
                List.copyOf(in.list(StateFields::readSubscription)),
                readPositions(in),
                List.copyOf(in.list(from -> new InFlight(
                        packetId(from), from.i8(), flag(from), readPartition(from), from.i64(), from.string()))),
                readReceipts(in));
    }

    private static void writeSubscription(ByteWriter out, Subscription subscription) {
        out.string(subscription.shareName())
                .string(subscription.filter().text())
                .i8(subscription.qos())
                .i8(subscription.noLocal() ? 1 : 0)
                .i8(subscription.retainAsPublished() ? 1 : 0)
                .i32(subscription.identifier());
        writePositions(out, subscription.since());
        out.string(subscription.retainedAfter());
    }

    private static Subscription readSubscription(ByteReader in) {
        return new Subscription(
                in.string(),
                new TopicFilter(in.string()),
                in.i8(),
                flag(in),
                flag(in),
                in.i32(),
                readPositions(in),
                in.string());
    }

    private static void writeReceipts(ByteWriter out, Receipts receipts) {
        BitSet stored = receipts.stored();
        List<Integer> firsts = new ArrayList<>();
        for (int id = stored.nextSetBit(0); id >= 0; id = stored.nextSetBit(stored.nextClearBit(id))) {
            firsts.add(id);
        }
        out.list(firsts, (to, first) -> to.i16(first).i16(stored.nextClearBit(first) - 1));
        out.list(
                receipts.attempts(),
                (to, each) -> to.i16(each.packetId())
                        .uuid(each.producer())
                        .i64(each.sequence())
                        .i32(each.partition()));
        writeOptional(out, receipts.producer(), ByteWriter::uuid);
        out.i64(receipts.nextSequence());
    }

    private static Receipts readReceipts(ByteReader in) {
        BitSet stored = new BitSet(0);
        for (int runs = in.count(); runs > 0; runs--) {
            stored.set(packetId(in), packetId(in) + 1);
        }
        Receipts read = new Receipts(
                stored,
                in.list(from -> new Receipts.Attempt(packetId(from), from.uuid(), from.i64(), from.i32())),
                readOptional(in, ByteReader::uuid),
                in.i64());
        return read.equals(Receipts.NONE) ? Receipts.NONE : read;
    }

    public static void writePositions(ByteWriter out, Map<PartitionId, Long> positions) {
        out.i32(positions.size());
        positions.forEach((partition, offset) -> writePartition(out, partition).i64(offset));
    }

    public static Map<PartitionId, Long> readPositions(ByteReader in) {
        Map<PartitionId, Long> positions = new HashMap<>();
        for (int left = in.count(); left > 0; left--) {
            positions.put(readPartition(in), in.i64());
        }
        return Map.copyOf(positions);
    }

    public static void writeBacklog(ByteWriter out, Map<PartitionId, OffsetRanges> backlog) {
        out.i32(backlog.size());
        backlog.forEach((partition, ranges) -> {
            long[] bounds = ranges.bounds();
            writePartition(out, partition).i32(bounds.length);
            Arrays.stream(bounds).forEach(out::i64);
        });
    }

    /** The result may be changed. */
    public static Map<PartitionId, OffsetRanges> readBacklog(ByteReader in) {
        Map<PartitionId, OffsetRanges> backlog = new HashMap<>();
        for (int left = in.count(); left > 0; left--) {
            PartitionId partition = readPartition(in);
            long[] bounds =
                    in.list(ByteReader::i64).stream().mapToLong(Long::longValue).toArray();
            backlog.put(partition, new OffsetRanges(bounds));
        }
        return backlog;
    }

    public static <T> void writeOptional(ByteWriter out, T value, BiConsumer<ByteWriter, T> fields) {
        out.i8(value == null ? 0 : 1);
        if (value != null) {
            fields.accept(out, value);
        }
    }

    /** Null where null was written. */
    public static <T> T readOptional(ByteReader in, Function<ByteReader, T> fields) {
        return flag(in) ? fields.apply(in) : null;
    }

    public static boolean flag(ByteReader in) {
        return in.i8() != 0;
    }

    private static int packetId(ByteReader in) {
        return Short.toUnsignedInt(in.i16());
    }

    private static ByteWriter writePartition(ByteWriter out, PartitionId partition) {
        return out.uuid(partition.topicId()).i32(partition.partition());
    }

    private static PartitionId readPartition(ByteReader in) {
        return new PartitionId(in.uuid(), in.i32());
    }
}
