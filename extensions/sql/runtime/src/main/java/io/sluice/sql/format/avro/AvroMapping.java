/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.avro;

import io.sluice.schemas.Codec;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.avro.AvroSchema;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.sql.Limits;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.schema.SchemaMapping;
import io.sluice.sql.type.SqlType;
import java.util.BitSet;
import java.util.Set;

/** Columns as Avro. */
public final class AvroMapping implements SchemaMapping {
    private final Limits limits;

    public AvroMapping(Limits limits) {
        this.limits = limits;
    }

    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public Set<String> options() {
        return Set.of(Encoding.SCHEMA_FULL_NAME);
    }

    @Override
    public String schemaOf(Layout layout) {
        return ToAvroSchema.of(layout);
    }

    @Override
    public SqlType typeOf(ParsedSchema schema, Layout layout) {
        return FromAvroSchema.of(((AvroSchema) schema).avro(), limits);
    }

    @Override
    public RowReader reader(Codec schema, int start, Layout layout, BitSet needed) {
        return new AvroReader(((AvroSchema) schema).avro(), start, layout, needed, limits);
    }

    @Override
    public RowWriter writer(ParsedSchema schema, byte[] prefix, Layout layout) {
        return new AvroWriter((AvroSchema) schema, prefix, layout, limits);
    }
}
