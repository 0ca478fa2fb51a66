/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import io.sluice.actors.SluiceSerializable;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/**
 * A message between the relays of two nodes. The binary form, by manifest:
 *
 * <pre>
 *   G1 Question   i32 from, i64 id, request
 *   G2 Answer     i32 from, i64 id, response
 *   G3 Cancel     i32 from, i64 id
 *   G4 Bundle     list of (string manifest, bytes), each one of the above
 *   G5 Chunk      i32 from, i64 id, i32 position, i32 total, bytes
 * </pre>
 *
 * <p>{@code from} is the sending broker. The node that asks chooses {@code id}, and never uses it twice. The
 * {@link RelayedService} defines requests and responses.
 */
public sealed interface Envelope extends RelayInbox.Command, SluiceSerializable {
    String QUESTION = "G1";
    String ANSWER = "G2";
    String CANCEL = "G3";
    String BUNDLE = "G4";
    String CHUNK = "G5";

    /** Every manifest that {@link #decode} knows. */
    Set<String> MANIFESTS = Set.of(QUESTION, ANSWER, CANCEL, BUNDLE, CHUNK);

    /** A message about one request. */
    sealed interface Single extends Envelope {
        int from();

        long id();

        byte[] bytes();
    }

    record Question(int from, long id, byte[] bytes) implements Single {}

    record Answer(int from, long id, byte[] bytes) implements Single {}

    /** Nobody waits for the answer any more. */
    record Cancel(int from, long id) implements Single {
        @Override
        public byte[] bytes() {
            return new byte[0];
        }
    }

    /** A part of a response that has {@code total} bytes. The receiver confirms the last one with a {@link Cancel}. */
    record Chunk(int from, long id, int position, int total, byte[] bytes) implements Envelope {}

    record Bundle(List<Single> parts) implements Envelope {
        /** What a part needs in a bundle besides its request or response. */
        static final int PART_OVERHEAD_BYTES = 22;
    }

    static String manifest(Envelope message) {
        if (message instanceof Bundle) {
            return BUNDLE;
        } else if (message instanceof Chunk) {
            return CHUNK;
        }
        return message instanceof Question ? QUESTION : message instanceof Answer ? ANSWER : CANCEL;
    }

    static byte[] encode(Envelope message) {
        if (message instanceof Bundle bundle) {
            return new ByteWriter()
                    .list(
                            bundle.parts(),
                            (out, part) -> out.string(manifest(part)).bytes(encode(part)))
                    .toBytes();
        } else if (message instanceof Chunk chunk) {
            return new ByteWriter()
                    .i32(chunk.from())
                    .i64(chunk.id())
                    .i32(chunk.position())
                    .i32(chunk.total())
                    .bytes(chunk.bytes())
                    .toBytes();
        }
        Single single = (Single) message;
        return ByteBuffer.allocate(Integer.BYTES + Long.BYTES + single.bytes().length)
                .putInt(single.from())
                .putLong(single.id())
                .put(single.bytes())
                .array();
    }

    /** @throws IllegalArgumentException if the bytes are no such message */
    static Envelope decode(String manifest, byte[] bytes) {
        try {
            if (manifest.equals(CHUNK)) {
                return ByteReader.readAll(bytes, in -> new Chunk(in.i32(), in.i64(), in.i32(), in.i32(), in.bytes()));
            }
            return manifest.equals(BUNDLE)
                    ? new Bundle(ByteReader.readAll(bytes, in -> in.list(part -> single(part.string(), part.bytes()))))
                    : single(manifest, bytes);
        } catch (BufferUnderflowException | MetadataFormatException torn) {
            throw new IllegalArgumentException(
                    "incomplete message " + manifest + " of " + bytes.length + " bytes", torn);
        }
    }

    private static Single single(String manifest, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int from = in.getInt();
        long id = in.getLong();
        byte[] body = new byte[in.remaining()];
        in.get(body);
        return switch (String.valueOf(manifest)) {
            case QUESTION -> new Question(from, id, body);
            case ANSWER -> new Answer(from, id, body);
            case CANCEL -> new Cancel(from, id);
            default -> throw new IllegalArgumentException("unknown manifest " + manifest);
        };
    }
}
