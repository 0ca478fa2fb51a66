/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.produce.RemoteAppends.Append;
import io.sluice.kafka.wire.MalformedRequestException;
import io.sluice.kafka.wire.WireReader;
import io.sluice.kafka.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches that a producer inside one broker has for partitions that another one leads. Each append has a number, and any later response of the connection
 * may answer it.
 *
 * <pre>
 *  {@link LinkRequest} with api key = 10003
 *  int32 count | { int64 number | int64 int64 topic id | int32 partition | int16 acks | int32 timeout ms
 *                  | nullable string transactional id | if it is not null: int64 producer id | int16 epoch | int8 mode (0 verify, 1 add)
 *                  | int32 length | batches } ...
 * </pre>
 */
record AppendRequest(LinkRequest link, List<Entry> entries) implements LinkTraffic.Request {
    static final short KEY = 10_003;

    private static final int ENTRY_BYTES = 8 + 16 + 4 + 2 + 4 + 4;
    private static final int ENROLMENT_BYTES = 8 + 2 + 1;

    /** An append and its number. */
    record Entry(long number, ReplicaKey key, Append append) {
        int sizeInBytes() {
            Enrolment enrolment = append.enrolment();
            return ENTRY_BYTES
                    + (enrolment == null
                            ? Short.BYTES
                            : WireWriter.sizeOfString(enrolment.transactionalId(), false) + ENROLMENT_BYTES)
                    + append.batches().remaining();
        }
    }

    @Override
    public int sizeInBytes() {
        return link.sizeInBytes()
                + Integer.BYTES
                + entries.stream().mapToInt(Entry::sizeInBytes).sum();
    }

    @Override
    public void write(ByteBuf out, int correlationId) {
        link.write(out, KEY, correlationId, sizeInBytes());
        out.writeInt(entries.size());
        entries.forEach(entry -> write(out, entry));
    }

    private static void write(ByteBuf out, Entry entry) {
        Append append = entry.append();
        out.writeLong(entry.number());
        ReplicaFetchRequest.writeKey(out, entry.key());
        out.writeShort(append.acks());
        out.writeInt(append.timeoutMs());
        Enrolment enrolment = append.enrolment();
        if (enrolment == null) {
            out.writeShort(-1);
        } else {
            WireWriter.writeString(out, enrolment.transactionalId(), false);
            out.writeLong(enrolment.producerId());
            out.writeShort(enrolment.producerEpoch());
            out.writeBoolean(enrolment.mode() == Enrolment.Mode.ADD);
        }
        out.writeInt(append.batches().remaining());
        out.writeBytes(append.batches().duplicate());
    }

    /**
     * Reads what follows the {@link LinkRequest}. The batches are copied, because they may outlive the request.
     *
     * @throws MalformedRequestException unless it is exactly one request
     */
    static AppendRequest read(LinkRequest link, WireReader in) {
        int count = LinkRequest.readCount(in, ENTRY_BYTES);
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(new Entry(in.readLong(), ReplicaFetchRequest.readKey(in), readAppend(in)));
        }
        LinkRequest.readEnd(in);
        return new AppendRequest(link, entries);
    }

    private static Append readAppend(WireReader in) {
        short acks = in.readShort();
        int timeoutMs = in.readInt();
        if (acks < -1 || acks > 1 || timeoutMs < 0) {
            throw new MalformedRequestException("invalid append: acks " + acks + ", timeout " + timeoutMs + " ms");
        }
        String transactionalId = in.readNullableString(false);
        Enrolment enrolment = transactionalId == null
                ? null
                : new Enrolment(
                        transactionalId,
                        in.readLong(),
                        in.readShort(),
                        in.readByte() == 0 ? Enrolment.Mode.VERIFY : Enrolment.Mode.ADD);
        return new Append(ByteBuffer.wrap(in.readArray(in.readInt())), enrolment, acks, timeoutMs);
    }
}
