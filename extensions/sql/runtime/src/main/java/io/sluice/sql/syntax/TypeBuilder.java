/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.Name;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds types from the parse tree. */
final class TypeBuilder extends SqlBaseVisitor<SqlType> {
    private static final Map<String, SqlType> NAMED = Map.ofEntries(
            Map.entry("BOOLEAN", SqlType.BOOLEAN),
            Map.entry("INT", SqlType.INTEGER),
            Map.entry("INTEGER", SqlType.INTEGER),
            Map.entry("BIGINT", SqlType.BIGINT),
            Map.entry("DOUBLE", SqlType.DOUBLE),
            Map.entry("STRING", SqlType.STRING),
            Map.entry("VARCHAR", SqlType.STRING),
            Map.entry("BYTES", SqlType.BYTES),
            Map.entry("DATE", SqlType.DATE),
            Map.entry("TIME", SqlType.TIME),
            Map.entry("TIMESTAMP", SqlType.TIMESTAMP));

    private final Map<Name, SqlType> defined;
    private final Limits limits;

    TypeBuilder(Map<Name, SqlType> defined, Limits limits) {
        this.defined = defined;
        this.limits = limits;
    }

    static boolean isBuiltIn(Name name) {
        return NAMED.containsKey(name.text()) || name.text().matches("DECIMAL|ARRAY|MAP|STRUCT");
    }

    SqlType type(SqlParser.TypeContext context) {
        try {
            SqlType type = visit(context);
            type.requireWithin(limits);
            return type;
        } catch (SqlException mistake) {
            throw mistake.at(Words.position(context.getStart()));
        }
    }

    Field field(SqlParser.FieldContext context) {
        return new Field(Words.name(context.name()), type(context.type()));
    }

    @Override
    public SqlType visitArrayType(SqlParser.ArrayTypeContext context) {
        return SqlType.array(type(context.type()));
    }

    @Override
    public SqlType visitMapType(SqlParser.MapTypeContext context) {
        return SqlType.map(type(context.type(0)), type(context.type(1)));
    }

    @Override
    public SqlType visitStructType(SqlParser.StructTypeContext context) {
        return SqlType.struct(context.field().stream().map(this::field).toList());
    }

    @Override
    public SqlType visitNamedType(SqlParser.NamedTypeContext context) {
        Name name = Words.name(context.name());
        if (name.text().equals("DECIMAL")) {
            if (context.INTEGER().size() != 2) {
                throw new SqlException("DECIMAL needs a precision and a scale, as in DECIMAL(10, 2)");
            }
            long precision = Words.count(context.INTEGER(0).getText());
            limits.require(Limit.DECIMAL_DIGITS, precision, "The precision");
            return SqlType.decimal((int) precision, (int)
                    Math.min(Words.count(context.INTEGER(1).getText()), Integer.MAX_VALUE));
        }
        if (context.getChildCount() > 1 && !context.getText().equalsIgnoreCase("VARCHAR(STRING)")) {
            throw new SqlException("The type " + name + " takes nothing in brackets");
        }
        SqlType type = NAMED.getOrDefault(name.text(), defined.get(name));
        if (type == null) {
            List<String> known = Stream.concat(
                            NAMED.keySet().stream(), defined.keySet().stream().map(Name::text))
                    .toList();
            throw new SqlException("There is no type " + name + "." + Spelling.hint(name.text(), known));
        }
        return type;
    }
}
