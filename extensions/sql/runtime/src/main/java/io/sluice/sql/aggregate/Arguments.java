/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.Settings;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.Kind;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The arguments of one call of an aggregate, and the checks that several aggregates have in common. */
record Arguments(String function, String usage, List<Operand> operands, InputKind source, Settings settings) {
    boolean overTable() {
        return source != InputKind.STREAM;
    }

    int count() {
        return operands.size();
    }

    Arguments expect(int least, int most) {
        if (count() < least || count() > most) {
            throw mismatch();
        }
        return this;
    }

    Arguments overStream() {
        if (overTable()) {
            throw new SqlException(
                    function
                            + " cannot take back a row that is changed or deleted, so it works only on a stream, not on a table");
        }
        return this;
    }

    Input input(int index, Predicate<Kind> accepted) {
        Operand operand = operands.get(index);
        if (!accepted.test(operand.type().kind())) {
            throw mismatch();
        }
        return new Input(function, operand.type(), operand.evaluator());
    }

    Input any(int index) {
        return input(index, kind -> kind != Kind.NULL);
    }

    Input number(int index) {
        return input(index, Kind::isNumber);
    }

    Input ordered(int index) {
        return input(index, kind -> kind != Kind.NULL && !kind.isNested());
    }

    /** How many values to keep. */
    int amount(int index) {
        input(index, kind -> kind == Kind.INTEGER || kind == Kind.BIGINT);
        if (constant(index) instanceof Number amount && amount.longValue() > 0) {
            return (int) Math.min(amount.longValue(), Integer.MAX_VALUE);
        }
        throw new SqlException("Argument " + (index + 1) + " of " + function + " must be a literal of at least 1");
    }

    boolean flag(int index) {
        input(index, kind -> kind == Kind.BOOLEAN);
        if (constant(index) instanceof Boolean flag) {
            return flag;
        }
        throw new SqlException("Argument " + (index + 1) + " of " + function + " must be the literal TRUE or FALSE");
    }

    /** Without the setting, or with a negative one, only the size in bytes is limited. */
    int limit(Settings.Setting setting) {
        return settings.get(setting)
                .map(Integer::parseInt)
                .filter(limit -> limit >= 0)
                .orElse(Integer.MAX_VALUE);
    }

    private Object constant(int index) {
        return operands.get(index).constant().map(Operand.Constant::value).orElse(null);
    }

    private SqlException mismatch() {
        String types =
                operands.stream().map(operand -> operand.type().toString()).collect(Collectors.joining(", "));
        return new SqlException(function + " does not take (" + types + "). Write " + usage);
    }
}
