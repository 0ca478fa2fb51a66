/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

import io.sluice.sql.type.Casts;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An expression whose types have been checked. */
public record Operand(SqlType type, Evaluator evaluator) implements Argument {
    /** The evaluator of a literal. A function can prepare its work for it once, as for a pattern. */
    public record Constant(Object value) implements Evaluator {
        @Override
        public Object evaluate(Evaluation evaluation) {
            return value;
        }
    }

    public static Operand constant(SqlType type, Object value) {
        return new Operand(type, new Constant(value));
    }

    public Optional<Constant> constant() {
        return evaluator instanceof Constant constant ? Optional.of(constant) : Optional.empty();
    }

    /** Converts as {@code CAST} does. A constant stays one, unless it is nested, or fails, which it then does for each row. */
    public Operand as(SqlType wanted) {
        if (type.equals(wanted)) {
            return this;
        }
        UnaryOperator<Object> cast = Casts.between(type, wanted);
        if (type.kind().isNested()) {
            return new Operand(wanted, evaluation -> {
                Object value = evaluator.evaluate(evaluation);
                Cost.conversion(evaluation, value, type, wanted);
                return cast.apply(value);
            });
        }
        Operand converted = new Operand(wanted, evaluation -> cast.apply(evaluator.evaluate(evaluation)));
        try {
            return constant()
                    .map(known -> constant(wanted, cast.apply(known.value())))
                    .orElse(converted);
        } catch (RowException forEachRow) {
            return converted;
        }
    }
}
