/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.link.LinkTraffic;
import io.sluice.kafka.wire.MalformedRequestException;
import io.sluice.kafka.wire.WireReader;
import io.sluice.kafka.wire.WireWriter;
import io.sluice.node.produce.Fingerprint;
import io.sluice.node.produce.ProducerLookup;
import io.sluice.node.produce.ProducerLookup.Kind;
import io.sluice.node.produce.RemoteAppends.Append;
import io.sluice.node.produce.RemoteAppends.Call;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches that a producer inside one broker has for partitions that another one leads. Each append has a number, and any later response of the connection
 * may answer it. Lookups of named producers travel in the same way.
 *
 * <pre>
 *  {@link LinkRequest} with api key = 10003
 *  int32 count | { int64 number | int64 int64 topic id | int32 partition | int8 kind | call } ...
 *  kind 0, an append:  int16 acks | int32 timeout ms
 *                      | nullable string transactional id | if it is not null: int64 producer id | int16 epoch | int8 mode (0 verify, 1 add)
 *                      | int32 length | batches
 *  kind 1, a lookup:   int8 place in LOOKUP_KINDS | int64 producer id | int8 gapless | int32 timeout ms
 *                      | int32 count | { int32 sequence | int64 timestamp ms | int64 digest } ...
 * </pre>
 */
record AppendRequest(LinkRequest link, List<Entry> entries) implements LinkTraffic.Request {
    static final short KEY = 10_003;

    private static final int ENTRY_BYTES = 8 + 16 + 4 + 1;
    private static final int APPEND_BYTES = 2 + 4 + 4;
    private static final int LOOKUP_BYTES = 1 + 8 + 1 + 4 + 4;
    private static final int FINGERPRINT_BYTES = 4 + 8 + 8;
    private static final int ENROLMENT_BYTES = 8 + 2 + 1;
    private static final List<Kind> LOOKUP_KINDS =
            List.of(Kind.REPEATS, Kind.LAST_NUMBER, Kind.COPIES, Kind.REST_OF_LAST_BATCH);

    /** A call and its number. */
    record Entry(long number, ReplicaKey key, Call call) {
        int sizeInBytes() {
            if (call instanceof ProducerLookup lookup) {
                return ENTRY_BYTES
                        + LOOKUP_BYTES
                        + FINGERPRINT_BYTES * lookup.records().size();
            }
            Append append = (Append) call;
            Enrolment enrolment = append.enrolment();
            return ENTRY_BYTES
                    + APPEND_BYTES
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
        out.writeLong(entry.number());
        ReplicaFetchRequest.writeKey(out, entry.key());
        if (entry.call() instanceof ProducerLookup lookup) {
            writeLookup(out.writeByte(1), lookup);
        } else {
            writeAppend(out.writeByte(0), (Append) entry.call());
        }
    }

    private static void writeLookup(ByteBuf out, ProducerLookup lookup) {
        out.writeByte(LOOKUP_KINDS.indexOf(lookup.kind()));
        out.writeLong(lookup.producerId()).writeBoolean(lookup.gapless()).writeInt(lookup.timeoutMs());
        out.writeInt(lookup.records().size());
        for (Fingerprint record : lookup.records()) {
            out.writeInt(record.sequence()).writeLong(record.timestampMs()).writeLong(record.digest());
        }
    }

    private static void writeAppend(ByteBuf out, Append append) {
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
            long number = in.readLong();
            ReplicaKey key = ReplicaFetchRequest.readKey(in);
            entries.add(new Entry(number, key, in.readByte() == 0 ? readAppend(in) : readLookup(in)));
        }
        LinkRequest.readEnd(in);
        return new AppendRequest(link, entries);
    }

    private static ProducerLookup readLookup(WireReader in) {
        int kind = in.readByte();
        if (kind < 0 || kind >= LOOKUP_KINDS.size()) {
            throw new MalformedRequestException("invalid lookup: kind " + kind);
        }
        long producerId = in.readLong();
        boolean gapless = in.readByte() != 0;
        int timeoutMs = in.readInt();
        List<Fingerprint> records = new ArrayList<>();
        // One request of a client may have more records than an array of the protocol. The frame bounds them.
        for (int left = in.readInt(); left > 0; left--) {
            records.add(new Fingerprint(in.readInt(), in.readLong(), in.readLong()));
        }
        return new ProducerLookup(LOOKUP_KINDS.get(kind), producerId, gapless, timeoutMs, records);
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
