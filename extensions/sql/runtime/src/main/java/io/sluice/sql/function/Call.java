/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.evaluation.Argument;
import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A call whose overload has been chosen.
 *
 * @param written the arguments before any conversion
 * @param operands the arguments other than lambdas, in the types of their parameters and with the defaults
 */
record Call(
        String name,
        List<Argument> written,
        List<Operand> operands,
        List<Argument.Body> lambdas,
        SqlType result,
        Consumer<String> warnings) {

    SqlType type(int index) {
        return operands.get(index).type();
    }

    Call returning(SqlType type) {
        return new Call(name, written, operands, lambdas, type, warnings);
    }

    Call with(int index, Operand operand) {
        List<Operand> changed = new ArrayList<>(operands);
        changed.set(index, operand);
        return new Call(name, written, changed, lambdas, result, warnings);
    }

    /**
     * Replaces a string argument with what it describes, such as a pattern. A literal is read only once. A wrong
     * literal fails for each row, because ksqlDB accepts such a statement; its author gets a warning.
     */
    Call parse(int index, Function<String, Object> parser) {
        Operand text = operands.get(index);
        UnaryOperator<Object> parse = value -> value == null ? null : parser.apply((String) value);
        Evaluator metered = Cost.metered(text);
        Operand parsed = new Operand(SqlType.NULL, evaluation -> parse.apply(metered.evaluate(evaluation)));
        try {
            return with(
                    index,
                    text.constant()
                            .map(literal -> Operand.constant(SqlType.NULL, parse.apply(literal.value())))
                            .orElse(parsed));
        } catch (RowException wrong) {
            warnings.accept(name + " will always give null: " + wrong.getMessage());
            return with(index, parsed);
        }
    }

    Operand strict(Implementation.Computation computation) {
        return nullable((evaluation, values) -> {
            for (Object value : values) {
                if (value == null) {
                    return null;
                }
            }
            return computation.apply(evaluation, values);
        });
    }

    Operand nullable(Implementation.Computation computation) {
        Evaluator[] arguments = operands.stream().map(Cost::metered).toArray(Evaluator[]::new);
        return new Operand(result, evaluation -> {
            Object[] values = new Object[arguments.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = arguments[i].evaluate(evaluation);
            }
            return computation.apply(evaluation, values);
        });
    }
}
