/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.schema;

import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Layout;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules for columns that several languages of schemas have. */
public final class Describable {
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private Describable() {}

    /** The type of a whole key or value. */
    public static SqlType typeOf(Layout layout) {
        return layout.encoding().bare() ? layout.fields().get(0).type() : SqlType.struct(layout.fields());
    }

    public static void requireTextKeys(Layout layout) {
        for (Field column : layout.fields()) {
            if (column.type().contains(type -> type.is(Kind.MAP) && !type.key().is(Kind.STRING))) {
                throw new SqlException("The format " + layout.encoding().format() + " needs maps with STRING keys, but "
                        + column.name().sql() + " is " + column.type());
            }
        }
    }

    /** The name of a field in Avro or Protobuf. */
    public static String identifier(Name name, Layout layout) {
        if (!IDENTIFIER.matcher(name.text()).matches()) {
            throw new SqlException("The format " + layout.encoding().format() + " cannot have a field " + name.sql()
                    + ". Use only A to Z, digits and underscores, and do not begin with a digit");
        }
        return name.text();
    }

    /** The value of {@code SCHEMA_FULL_NAME}. */
    public static Optional<String> fullName(Layout layout) {
        Optional<String> name = layout.encoding().option(Encoding.SCHEMA_FULL_NAME);
        if (name.isPresent() && !Arrays.stream(name.get().split("\\.", -1)).allMatch(IDENTIFIER.asMatchPredicate())) {
            throw new SqlException(RowException.quote(name.get()) + " is no full name. Write it as in com.shop.Order");
        }
        return name;
    }
}
