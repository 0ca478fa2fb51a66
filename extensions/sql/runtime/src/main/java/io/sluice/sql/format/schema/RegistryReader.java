/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.schema;

import io.sluice.schemas.Codec;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.WireFormat;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.Registry;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.type.RowException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads each record with the schema that it names. */
final class RegistryReader implements RowReader {
    /** A schema that has dropped out is only translated again. */
    static final int SCHEMAS_MAX = 32;

    /** A Protobuf file has several messages, and their positions differ in length. */
    private record Message(Codec codec, int start) {}

    private record Known(RegisteredSchema schema, Map<Message, RowReader> readers) {}

    private final Map<SchemaId, Known> byLastUse = new LinkedHashMap<>(16, 0.75f, true);
    private final Registry registry;
    private final SchemaMapping mapping;
    private final Layout layout;
    private final BitSet needed;

    RegistryReader(Registry registry, SchemaMapping mapping, Layout layout, BitSet needed) {
        this.registry = registry;
        this.mapping = mapping;
        this.layout = layout;
        this.needed = needed;
    }

    @Override
    public boolean read(byte[] data, Object[] row, int offset) {
        try {
            ByteBuffer buffer = ByteBuffer.wrap(data);
            Known known = known(WireFormat.id(buffer, null));
            WireFormat.Payload payload = WireFormat.payload(buffer, null, known.schema());
            Message message =
                    new Message(payload.codec(), data.length - payload.bytes().remaining());
            RowReader reader = known.readers().computeIfAbsent(message, this::compile);
            return reader.read(data, row, offset);
        } catch (SchemaException damaged) {
            throw new RowException(
                    "The " + layout.side() + " is no " + layout.encoding().format() + ". " + damaged.getMessage());
        }
    }

    private RowReader compile(Message message) {
        try {
            return mapping.reader(message.codec(), message.start(), layout, needed);
        } catch (RowException unusable) {
            return (data, row, offset) -> {
                throw unusable;
            };
        }
    }

    private Known known(SchemaId id) {
        Known known = byLastUse.get(id);
        if (known == null) {
            known = new Known(
                    registry.findFor(layout.topic(), id)
                            .orElseThrow(() -> new RowException("The registry has no schema with the " + id)),
                    new HashMap<>());
            if (byLastUse.size() == SCHEMAS_MAX) {
                byLastUse.remove(byLastUse.keySet().iterator().next());
            }
            byLastUse.put(id, known);
        }
        if (known.schema().type() != mapping.type()) {
            throw new SchemaException("Its schema with the " + id + " has the type "
                    + known.schema().type());
        }
        return known;
    }
}
