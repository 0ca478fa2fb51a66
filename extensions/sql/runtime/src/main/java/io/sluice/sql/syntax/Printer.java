/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Name;
import io.sluice.sql.type.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes an expression as SQL. Every name is quoted and every operation bracketed, so the text has one meaning. */
final class Printer {
    private Printer() {}

    static String print(Expression expression) {
        List<String> parts = new ArrayList<>();
        for (Expression operand : expression.operands()) {
            parts.add(print(operand));
        }
        Node node = expression.node();
        if (node instanceof Operator operator) {
            return operation(operator, parts);
        } else if (node instanceof Node.Literal literal) {
            return literal(literal);
        } else if (node instanceof Node.Column column) {
            return column.source().map(source -> source.sql() + ".").orElse("")
                    + column.name().sql();
        } else if (node instanceof Node.Variable variable) {
            return variable.name().sql();
        } else if (node instanceof Node.Call call) {
            return call.function() + (call.distinct() ? "(DISTINCT " : "(") + String.join(", ", parts) + ")";
        } else if (node instanceof Node.Cast cast) {
            return "CAST(" + parts.get(0) + " AS " + cast.type() + ")";
        } else if (node instanceof Node.Member member) {
            return parts.get(0) + "->" + member.name().sql();
        } else if (node instanceof Node.Struct struct) {
            return IntStream.range(0, parts.size())
                    .mapToObj(i -> struct.fields().get(i).sql() + " := " + parts.get(i))
                    .collect(Collectors.joining(", ", "STRUCT(", ")"));
        } else if (node instanceof Node.Lambda lambda) {
            return lambda.parameters().stream().map(Name::sql).collect(Collectors.joining(", ", "(", ") => "))
                    + parts.get(0);
        } else if (node instanceof Node.Over over) {
            return over(over, parts);
        }
        return ((Node.Unit) node).unit().name();
    }

    private static String operation(Operator operator, List<String> parts) {
        String first = parts.isEmpty() ? "" : parts.get(0);
        List<String> rest = parts.subList(Math.min(1, parts.size()), parts.size());
        return switch (operator) {
            case NOT, NEGATE -> "(" + operator.symbol() + " " + first + ")";
            case IS_NULL -> "(" + first + " IS NULL)";
            case BETWEEN -> "(" + first + " BETWEEN " + String.join(" AND ", rest) + ")";
            case IN -> "(" + first + " IN (" + String.join(", ", rest) + "))";
            case LIKE -> "(" + first + " LIKE " + String.join(" ESCAPE ", rest) + ")";
            case SUBSCRIPT -> first + "[" + rest.get(0) + "]";
            case ARRAY -> "ARRAY[" + String.join(", ", parts) + "]";
            case MAP -> "MAP(" + pairs(parts, "", " := ", ", ") + ")";
            case CASE -> "CASE " + branches(parts);
            case SIMPLE_CASE -> "CASE " + first + " " + branches(rest);
            default -> "(" + String.join(" " + operator.symbol() + " ", parts) + ")";
        };
    }

    private static String branches(List<String> parts) {
        return pairs(parts, "WHEN ", " THEN ", " ") + " ELSE " + parts.get(parts.size() - 1) + " END";
    }

    private static String pairs(List<String> parts, String before, String inside, String between) {
        return IntStream.range(0, parts.size() / 2)
                .mapToObj(i -> before + parts.get(2 * i) + inside + parts.get(2 * i + 1))
                .collect(Collectors.joining(between));
    }

    private static String literal(Node.Literal literal) {
        String text = Values.text(literal.value(), literal.type());
        return switch (literal.type().kind()) {
            case STRING -> "'" + text.replace("'", "''") + "'";
            case DOUBLE -> text.contains("E") ? text : text + "E0";
            case DECIMAL -> text.contains(".") ? text : text + ".";
            case NULL, BOOLEAN -> text.toUpperCase(Locale.ROOT);
            default -> text;
        };
    }

    private static String over(Node.Over over, List<String> parts) {
        String keys = parts.size() > 2 ? "PARTITION BY " + String.join(", ", parts.subList(2, parts.size())) + " " : "";
        String start = over.preceding().isEmpty()
                ? "UNBOUNDED"
                : over.preceding().getAsLong() + (over.isRange() ? " MILLISECONDS" : "");
        return parts.get(0) + " OVER (" + keys + "ORDER BY " + parts.get(1) + (over.isRange() ? " RANGE " : " ROWS ")
                + start + " PRECEDING)";
    }
}
