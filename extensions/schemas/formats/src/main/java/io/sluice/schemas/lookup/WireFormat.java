/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.lookup;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.Codec;
import io.sluice.schemas.SchemaException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A key or value as the registry's serializers write it. The prefix is in a header, or else in front of the payload.
 *
 * <pre>
 *   prefix   0, id (4 bytes), indexes   or   1, GUID (16 bytes), indexes
 *   indexes  only for Protobuf: a count and the position of the message, as zigzag varints. 0 is the first message
 * </pre>
 *
 * <p>No method changes the position of a buffer. A wrong prefix causes a {@link SchemaException}.
 */
public final class WireFormat {
    public static final String KEY_HEADER = "__key_schema_id";
    public static final String VALUE_HEADER = "__value_schema_id";

    /** As a number, a prefix of this size is its id. */
    public static final int WITH_ID = 5;

    private static final int WITH_GUID = 17;
    private static final int LOWEST_TAG = 8;

    public record Payload(Codec codec, ByteBuffer bytes) {}

    private WireFormat() {}

    /** @param header the value of the record's last header with the schema's id; null if it has none */
    public static SchemaId id(ByteBuffer data, ByteBuffer header) {
        ByteBuffer prefix = header == null ? data : header;
        int at = prefix.position();
        if (prefix.remaining() >= WITH_ID && prefix.get(at) == 0) {
            return new SchemaId.Numeric(prefix.getInt(at + 1));
        } else if (prefix.remaining() >= WITH_GUID && prefix.get(at) == 1) {
            return new SchemaId.Guid(new UUID(prefix.getLong(at + 1), prefix.getLong(at + 9)));
        }
        throw new SchemaException(
                header == null
                        ? "It does not begin with the id of a schema"
                        : "Its header has no valid id of a schema");
    }

    /**
     * Also reads the Protobuf of the KafkaJS client, which has no indexes. A field's tag then stands in place of the count.
     *
     * @param schema the one that {@link #id} names
     */
    public static Payload payload(ByteBuffer data, ByteBuffer header, RegisteredSchema schema) {
        try {
            return strictPayload(data, header, schema);
        } catch (SchemaException noSuchMessage) {
            int start = data.position() + WITH_ID;
            if (header != null
                    || data.get(data.position()) != 0
                    || (start < data.limit() && Byte.toUnsignedInt(data.get(start)) < LOWEST_TAG)) {
                throw noSuchMessage;
            }
            return new Payload(
                    schema.parsed().codec(List.of()), data.duplicate().position(start));
        }
    }

    /** Accepts only what every client can read. */
    public static Payload strictPayload(ByteBuffer data, ByteBuffer header, RegisteredSchema schema) {
        ByteBuffer rest = (header == null ? data : header).slice();
        rest.position(rest.get(0) == 0 ? WITH_ID : WITH_GUID);
        List<Integer> message = schema.type() == SchemaType.PROTOBUF ? indexes(rest) : List.of();
        return new Payload(schema.parsed().codec(message), header == null ? rest : data);
    }

    /** Uses the first message of a Protobuf file. */
    public static byte[] encode(RegisteredSchema schema, JsonNode value) {
        byte[] payload = schema.parsed().codec(List.of()).encode(value);
        int start = schema.type() == SchemaType.PROTOBUF ? WITH_ID + 1 : WITH_ID;
        return ByteBuffer.wrap(new byte[start + payload.length])
                .putInt(1, schema.id())
                .put(start, payload)
                .array();
    }

    private static List<Integer> indexes(ByteBuffer in) {
        List<Integer> indexes = new ArrayList<>();
        for (int count = index(in); count > 0; count--) {
            indexes.add(index(in));
        }
        return indexes;
    }

    private static int index(ByteBuffer in) {
        int zigzag = 0;
        for (int shift = 0; shift < 21 && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            zigzag |= (next & 0x7f) << shift;
            if (next >= 0) {
                if (zigzag % 2 == 0) {
                    return zigzag / 2;
                }
                break;
            }
        }
        throw new SchemaException("The position of its Protobuf message is missing or damaged");
    }
}
