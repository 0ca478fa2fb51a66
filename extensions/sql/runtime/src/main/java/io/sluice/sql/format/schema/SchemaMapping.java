/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.schema;

import io.sluice.schemas.Codec;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.type.SqlType;
import java.util.BitSet;
import java.util.Set;

/** Translates between columns and one language of schemas. It knows nothing of the registry. */
public interface SchemaMapping {
    SchemaType type();

    /** The names of the options that the language adds to {@code SCHEMA_ID}. */
    Set<String> options();

    /**
     * The text of the schema that describes these columns.
     *
     * @throws SqlException if the language cannot describe them
     */
    String schemaOf(Layout layout);

    /**
     * The type of a whole key or value, with the names as the schema has them.
     *
     * @throws SqlException if no type corresponds to the schema
     */
    SqlType typeOf(ParsedSchema schema, Layout layout);

    /** @param start where the payload begins in each record */
    RowReader reader(Codec schema, int start, Layout layout, BitSet needed);

    /**
     * @param prefix what each record begins with
     * @throws SqlException if the schema cannot hold the columns
     */
    RowWriter writer(ParsedSchema schema, byte[] prefix, Layout layout);

    /** For a query that writes a user's schema. It refuses a null that {@link #writer} would leave to a field's default. */
    default RowWriter exactWriter(ParsedSchema schema, byte[] prefix, Layout layout) {
        return writer(schema, prefix, layout);
    }
}
