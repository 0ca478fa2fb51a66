/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Name;
import io.sluice.sql.Position;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** A syntax tree. Two are equal if they say the same, wherever they stand. */
public record Expression(Node node, List<Expression> operands, Position position) {
    /** A column that the planner has found or made. */
    public static Expression column(Name name) {
        return new Expression(new Node.Column(Optional.empty(), name), List.of(), null);
    }

    public static Expression literal(SqlType type, Object value) {
        return new Expression(new Node.Literal(type, value), List.of(), null);
    }

    public Expression operand(int index) {
        return operands.get(index);
    }

    public <T extends Node> Optional<T> as(Class<T> kind) {
        return kind.isInstance(node) ? Optional.of(kind.cast(node)) : Optional.empty();
    }

    public Expression with(List<Expression> others) {
        return new Expression(node, others, position);
    }

    public Expression at(Position place) {
        return new Expression(node, operands, place);
    }

    /** This expression and all inside it, outer ones first. */
    public List<Expression> parts() {
        List<Expression> parts = new ArrayList<>();
        collect(parts);
        return parts;
    }

    private void collect(List<Expression> parts) {
        parts.add(this);
        operands.forEach(operand -> operand.collect(parts));
    }

    /** The names of the columns that it reads. */
    public List<Name> columns() {
        return parts().stream()
                .flatMap(part -> part.as(Node.Column.class).stream())
                .map(Node.Column::name)
                .toList();
    }

    /** Replaces the outermost parts for which the rule has an answer. */
    public Expression rewrite(Function<Expression, Optional<Expression>> rule) {
        Optional<Expression> replaced = rule.apply(this);
        if (replaced.isPresent()) {
            return replaced.get();
        }
        List<Expression> rewritten = new ArrayList<>();
        for (Expression operand : operands) {
            rewritten.add(operand.rewrite(rule));
        }
        return with(rewritten);
    }

    /** Short text for a message. */
    public String brief() {
        String text = toString().replaceAll("`([A-Z_][A-Z0-9_.]*)`", "$1");
        return text.length() > 120 ? text.substring(0, 120) + "..." : text;
    }

    public SqlException mistake(String message) {
        return new SqlException(message, position);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Expression that && node.equals(that.node) && operands.equals(that.operands);
    }

    @Override
    public int hashCode() {
        return Objects.hash(node, operands);
    }

    /** Text that {@link Syntax#expression} reads as an equal tree. */
    @Override
    public String toString() {
        return Printer.print(this);
    }
}
