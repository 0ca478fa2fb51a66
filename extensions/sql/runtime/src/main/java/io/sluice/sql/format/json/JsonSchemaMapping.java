/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.json.JsonSchema;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.sql.Limits;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.schema.Describable;
import io.sluice.sql.format.schema.SchemaMapping;
import io.sluice.sql.type.SqlType;
import java.util.BitSet;
import java.util.Set;

/** Columns as JSON with a JSON Schema. */
public final class JsonSchemaMapping implements SchemaMapping {
    private final Limits limits;

    public JsonSchemaMapping(Limits limits) {
        this.limits = limits;
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public Set<String> options() {
        return Set.of();
    }

    @Override
    public String schemaOf(Layout layout) {
        Describable.requireTextKeys(layout);
        return ToJsonSchema.of(Describable.typeOf(layout)).toString();
    }

    @Override
    public SqlType typeOf(ParsedSchema schema, Layout layout) {
        return new FromJsonSchema((JsonSchema) schema, limits).type(((JsonSchema) schema).tree());
    }

    /** JSON has its names with it, so the schema adds nothing. */
    @Override
    public RowReader reader(Codec schema, int start, Layout layout, BitSet needed) {
        return new JsonReader(data -> start, layout, needed, limits);
    }

    /** Every row fits the schema that follows from its columns, so only another one costs a check. */
    @Override
    public RowWriter writer(ParsedSchema schema, byte[] prefix, Layout layout) {
        return Json.sorted(((JsonSchema) schema).tree())
                        .equals(Json.sorted(ToJsonSchema.of(Describable.typeOf(layout))))
                ? new JsonWriter(prefix, layout, limits)
                : new ValidatingWriter((JsonSchema) schema, prefix, layout, limits);
    }
}
