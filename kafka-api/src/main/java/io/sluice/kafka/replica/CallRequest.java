/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.link.LinkTraffic;
import io.sluice.kafka.wire.MalformedRequestException;
import io.sluice.kafka.wire.WireReader;
import io.sluice.kafka.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests for the relays of another broker, such as transaction markers. Each has a number, and any later response of the connection may
 * have its {@link CallAnswer}.
 *
 * <pre>
 *  {@link LinkRequest} with api key = 10004
 *  int32 count | { int64 number | string relay | int32 length | request } ...
 * </pre>
 */
record CallRequest(LinkRequest link, List<Entry> entries) implements LinkTraffic.Request {
    static final short KEY = 10_004;

    private static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES;

    /** A request and its number. */
    record Entry(long number, String relay, byte[] request) {
        int sizeInBytes() {
            return ENTRY_BYTES + WireWriter.sizeOfString(relay, false) + request.length;
        }
    }

    @Override
    public int sizeInBytes() {
        int bytes = link.sizeInBytes() + Integer.BYTES;
        for (Entry entry : entries) {
            bytes += entry.sizeInBytes();
        }
        return bytes;
    }

    @Override
    public void write(ByteBuf out, int correlationId) {
        link.write(out, KEY, correlationId, sizeInBytes());
        out.writeInt(entries.size());
        for (Entry entry : entries) {
            out.writeLong(entry.number());
            WireWriter.writeString(out, entry.relay(), false);
            out.writeInt(entry.request().length).writeBytes(entry.request());
        }
    }

    /** @throws MalformedRequestException unless it is one */
    static CallRequest read(LinkRequest link, WireReader in) {
        List<Entry> entries = new ArrayList<>();
        for (int left = LinkRequest.readCount(in, ENTRY_BYTES); left > 0; left--) {
            long number = in.readLong();
            String relay = in.readNullableString(false);
            if (relay == null) {
                throw new MalformedRequestException("call " + number + " names no relay");
            }
            entries.add(new Entry(number, relay, in.readArray(in.readInt())));
        }
        LinkRequest.readEnd(in);
        return new CallRequest(link, entries);
    }
}
