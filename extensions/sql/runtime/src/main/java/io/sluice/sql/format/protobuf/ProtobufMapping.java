/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import io.sluice.schemas.Codec;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.schemas.protobuf.ProtobufCodec;
import io.sluice.schemas.protobuf.ProtobufSchema;
import io.sluice.sql.Limits;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.schema.Describable;
import io.sluice.sql.format.schema.SchemaMapping;
import io.sluice.sql.type.SqlType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Columns as a Protobuf message. */
public final class ProtobufMapping implements SchemaMapping {
    private final Limits limits;

    public ProtobufMapping(Limits limits) {
        this.limits = limits;
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public Set<String> options() {
        return Set.of(Encoding.SCHEMA_FULL_NAME, Encoding.NULLABLE_REPRESENTATION);
    }

    @Override
    public String schemaOf(Layout layout) {
        return ToProtobufSchema.of(layout);
    }

    @Override
    public SqlType typeOf(ParsedSchema schema, Layout layout) {
        return FromProtobufSchema.of(message(schema, layout), limits);
    }

    @Override
    public RowReader reader(Codec schema, int start, Layout layout, BitSet needed) {
        return new ProtobufReader(((ProtobufCodec) schema).descriptor(), start, layout, needed, limits);
    }

    @Override
    public RowWriter writer(ParsedSchema schema, byte[] prefix, Layout layout) {
        return writer(schema, prefix, layout, false);
    }

    @Override
    public RowWriter exactWriter(ParsedSchema schema, byte[] prefix, Layout layout) {
        return writer(schema, prefix, layout, true);
    }

    /** The prefix is followed by the position of the message in its file. A single 0 stands for the first one. */
    private RowWriter writer(ParsedSchema schema, byte[] prefix, Layout layout, boolean refusesNull) {
        Descriptor message = message(schema, layout);
        Deque<Integer> position = new ArrayDeque<>();
        for (Descriptor part = message; part != null; part = part.getContainingType()) {
            position.addFirst(part.getIndex());
        }
        if (position.size() > 1 || position.getFirst() > 0) {
            position.addFirst(position.size());
        }
        ByteBuilder start = new ByteBuilder();
        start.add(prefix);
        position.forEach(number -> start.addVarint(2L * number));
        return new ProtobufWriter(message, start.toArray(), layout, refusesNull, limits);
    }

    /** The message that {@code SCHEMA_FULL_NAME} names, or else the first one. */
    static Descriptor message(ParsedSchema schema, Layout layout) {
        Descriptor first = ((ProtobufSchema) schema).descriptor(List.of());
        Optional<String> name = Describable.fullName(layout);
        if (name.isEmpty()) {
            return first;
        }
        List<Descriptor> all = new ArrayList<>(first.getFile().getMessageTypes());
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).getFullName().equals(name.get())) {
                return all.get(i);
            }
            all.addAll(all.get(i).getNestedTypes());
        }
        throw new SqlException("It has no message " + name.get() + "."
                + Spelling.hint(
                        name.get(), all.stream().map(Descriptor::getFullName).toList()));
    }
}
