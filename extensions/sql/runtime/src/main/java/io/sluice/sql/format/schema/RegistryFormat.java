/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.schema;

import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.WireFormat;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.Registry;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** A format whose records name their schema in the registry. A failure of the registry itself passes unchanged. */
public final class RegistryFormat implements RowFormat {
    private final Registry registry;
    private final SchemaMapping mapping;

    public RegistryFormat(Registry registry, SchemaMapping mapping) {
        this.registry = registry;
        this.mapping = mapping;
    }

    @Override
    public void check(Layout layout) {
        layout.requireOptions(
                option -> option.equals(Encoding.SCHEMA_ID) || mapping.options().contains(option));
        Optional<RegisteredSchema> given = given(layout);
        if (layout.fields().isEmpty()) {
            return;
        }
        if (given.isEmpty()) {
            parse(mapping, layout);
            return;
        }
        writer(given.get(), layout, false);
        if (!layout.encoding().bare()) {
            requireOrder(layout, mapping.typeOf(given.get().parsed(), layout).fields());
        }
    }

    /**
     * The schema that follows from the columns.
     *
     * @throws SqlException if there is no valid one
     */
    public static ParsedSchema parse(SchemaMapping mapping, Layout layout) {
        try {
            return source(mapping, layout).parse(reference -> null, SchemaLimits.DEFAULTS, true);
        } catch (SchemaException invalid) {
            throw new SqlException("The " + layout.side() + " columns give no valid schema in the format "
                    + layout.encoding().format() + ". " + invalid.getMessage());
        }
    }

    private static SchemaSource source(SchemaMapping mapping, Layout layout) {
        return new SchemaSource(mapping.type(), mapping.schemaOf(layout), List.of());
    }

    /** The writer has found a field for each column, so the schema has enough of them. */
    private static void requireOrder(Layout layout, List<Field> schema) {
        List<String> names = schema.stream().map(field -> field.name().text()).toList();
        int[] columns = Matching.columns(names, layout.fields());
        for (int i = 0; i < Math.min(columns.length, layout.fields().size()); i++) {
            if (columns[i] != i) {
                throw new SqlException("The " + layout.side() + " columns must be in the order of the schema: column "
                        + (i + 1) + " is " + layout.fields().get(i).name().sql() + ", but the schema has "
                        + schema.get(i).name().sql() + " there");
            }
        }
    }

    @Override
    public RowReader reader(Layout layout, BitSet needed) {
        return new RegistryReader(registry, mapping, layout, (BitSet) needed.clone());
    }

    /** Asks the registry at the first row, so that a query can be planned and started without it. */
    @Override
    public RowWriter writer(Layout layout) {
        return new RowWriter() {
            private RowWriter writer;

            @Override
            public byte[] write(Object[] row, int offset) {
                if (writer == null) {
                    Optional<RegisteredSchema> given = given(layout);
                    writer = writer(given.orElseGet(() -> registerOwn(layout)), layout, given.isPresent());
                }
                return writer.write(row, offset);
            }
        };
    }

    @Override
    public RowWriter inserter(Layout layout, boolean isExact) {
        Optional<RegisteredSchema> schema = given(layout).or(() -> newest(layout));
        try {
            return schema.map(found -> writer(requireType(found, layout), layout, isExact))
                    .orElseGet(() -> writer(layout));
        } catch (SqlException cannotHoldColumns) {
            return writer(layout);
        }
    }

    private RowWriter writer(RegisteredSchema schema, Layout layout, boolean isExact) {
        byte[] prefix = new byte[WireFormat.WITH_ID];
        ByteBuffer.wrap(prefix).putInt(1, schema.id());
        try {
            return isExact
                    ? mapping.exactWriter(schema.parsed(), prefix, layout)
                    : mapping.writer(schema.parsed(), prefix, layout);
        } catch (SqlException | SchemaException | RowException misfit) {
            throw new SqlException("The " + layout.side() + " columns do not fit the schema with the id " + schema.id()
                    + ". " + misfit.getMessage());
        }
    }

    @Override
    public Optional<List<Field>> infer(Layout layout) {
        return given(layout).or(() -> newest(layout)).map(schema -> columns(requireType(schema, layout), layout));
    }

    private List<Field> columns(RegisteredSchema schema, Layout layout) {
        SqlType type;
        try {
            SqlType exact = mapping.typeOf(schema.parsed(), layout);
            type = layout.encoding().option(Encoding.SCHEMA_ID).isPresent() ? exact : folded(exact);
        } catch (SqlException | SchemaException none) {
            throw new SqlException("The " + layout.side() + " columns cannot be inferred from the schema with the id "
                    + schema.id() + ". " + none.getMessage());
        }
        if (layout.encoding().bare()) {
            return List.of(Field.of(layout.isKey() ? "ROWKEY" : "ROWVAL", type));
        }
        if (type.fields().isEmpty()) {
            throw new SqlException("The schema with the id " + schema.id() + " describes a single " + type
                    + " and no columns. Set WRAP_SINGLE_VALUE = false, or list the columns");
        }
        return type.fields();
    }

    private static SqlType folded(SqlType type) {
        return switch (type.kind()) {
            case ARRAY -> SqlType.array(folded(type.element()));
            case MAP -> SqlType.map(type.key(), folded(type.value()));
            case STRUCT ->
                SqlType.struct(type.fields().stream()
                        .map(field -> new Field(Name.unquoted(field.name().text()), folded(field.type())))
                        .toList());
            default -> type;
        };
    }

    @Override
    public void register(Layout layout, boolean replace) {
        if (!layout.fields().isEmpty()
                && layout.encoding().option(Encoding.SCHEMA_ID).isEmpty()
                && (replace || newest(layout).isEmpty())) {
            registerOwn(layout);
        }
    }

    private RegisteredSchema registerOwn(Layout layout) {
        return registry.register(layout.subject(), source(mapping, layout));
    }

    private Optional<RegisteredSchema> newest(Layout layout) {
        try {
            return registry.latest(layout.subject());
        } catch (SchemaException invalid) {
            throw new SqlException("The newest schema of " + layout.subject() + " is invalid. " + invalid.getMessage());
        }
    }

    private Optional<RegisteredSchema> given(Layout layout) {
        return layout.encoding().option(Encoding.SCHEMA_ID).map(id -> {
            try {
                return requireType(
                        registry.find(new SchemaId.Numeric(Integer.parseInt(id)))
                                .orElseThrow(() -> new SqlException("The registry has no schema with the id " + id)),
                        layout);
            } catch (NumberFormatException malformed) {
                throw new SqlException("The id of a schema must be a whole number, not " + RowException.quote(id));
            } catch (SchemaException invalid) {
                throw new SqlException("The schema with the id " + id + " is invalid. " + invalid.getMessage());
            }
        });
    }

    private RegisteredSchema requireType(RegisteredSchema schema, Layout layout) {
        if (schema.type() != mapping.type()) {
            throw new SqlException("The schema with the id " + schema.id() + " has the type " + schema.type()
                    + ", but the " + layout.side() + " has the format "
                    + layout.encoding().format());
        }
        return schema;
    }
}
