/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Argument;
import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** An overload that fits the arguments of a call: the types of its variables, and how far it widens. */
final class Match {
    private final String name;
    private final Definition.Overload overload;
    private final List<Argument> arguments;
    private final Map<String, SqlType> variables = new HashMap<>();
    private int distance;

    private Match(String name, Definition.Overload overload, List<Argument> arguments) {
        this.name = name;
        this.overload = overload;
        this.arguments = arguments;
    }

    static Optional<Match> of(String name, Definition.Overload overload, List<Argument> arguments) {
        Match match = new Match(name, overload, arguments);
        // a string literal may stand for a time, so the other arguments choose the variables first
        boolean fits = overload.signature().takes(arguments.size())
                && IntStream.range(0, arguments.size())
                        .boxed()
                        .sorted(Comparator.comparing(index -> isStringLiteral(arguments.get(index))))
                        .allMatch(index -> match.accept(overload.signature().typeAt(index), arguments.get(index)));
        return fits ? Optional.of(match) : Optional.empty();
    }

    int distance() {
        return distance;
    }

    private static boolean isStringLiteral(Argument argument) {
        return argument instanceof Operand operand
                && operand.type().is(Kind.STRING)
                && operand.constant().isPresent();
    }

    private boolean accept(TypePattern pattern, Argument argument) {
        if (argument instanceof Argument.Lambda lambda) {
            return pattern.is(TypePattern.LAMBDA) && pattern.arguments().size() == lambda.parameters() + 1;
        }
        if (!(argument instanceof Operand operand)) {
            return pattern.is(TypePattern.UNIT);
        }
        if (pattern.is(TypePattern.LAMBDA) || pattern.is(TypePattern.UNIT)) {
            return false;
        }
        boolean mayBeTime =
                pattern.isVariable() ? isStringLiteral(operand) : operand.type().is(Kind.STRING);
        if (mayBeTime && pattern.resolve(variables).kind().isTime()) {
            distance++;
            return true;
        }
        return unify(pattern, operand.type());
    }

    private boolean unify(TypePattern pattern, SqlType type) {
        if (type.is(Kind.NULL)) {
            return true;
        }
        if (pattern.is(TypePattern.DECIMAL)) {
            return widen(type.kind(), Kind.DECIMAL) && assign(pattern, Decimals.widen(type));
        }
        if (pattern.isVariable()) {
            return !(pattern.is(TypePattern.PRIMITIVE) && type.kind().isNested()) && assign(pattern, type);
        }
        return widen(type.kind(), Kind.valueOf(pattern.name()))
                && IntStream.range(0, pattern.arguments().size())
                        .allMatch(i -> unify(
                                pattern.arguments().get(i), type.arguments().get(i)));
    }

    private boolean widen(Kind from, Kind to) {
        int steps = to.compareTo(from); // Kind lists the numbers from narrow to wide
        distance += steps;
        return steps == 0 || (steps > 0 && from.isNumber() && to.isNumber());
    }

    private boolean assign(TypePattern variable, SqlType type) {
        Optional<SqlType> common = Coercion.common(variable.resolve(variables), type);
        common.ifPresent(wider -> variables.put(variable.name(), wider));
        return common.isPresent();
    }

    /** Converts the arguments, checks the bodies of the lambdas, and builds the evaluator. */
    Operand bind(Consumer<String> warnings) {
        Signature signature = overload.signature();
        List<Operand> operands = new ArrayList<>();
        List<Argument.Body> lambdas = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i) instanceof Operand operand) {
                operands.add(operand.as(signature.typeAt(i).resolve(variables)));
            } else if (arguments.get(i) instanceof Argument.Lambda lambda) {
                lambdas.add(body(signature.typeAt(i).arguments(), lambda));
            } else if (arguments.get(i) instanceof Argument.Unit unit) {
                operands.add(Operand.constant(SqlType.NULL, unit.unit()));
            }
        }
        signature.parameters().stream()
                .skip(arguments.size())
                .forEach(parameter -> parameter.standard().ifPresent(operands::add));
        SqlType type = signature.result().resolve(variables);
        Operand result = overload.implementation().bind(new Call(name, arguments, operands, lambdas, type, warnings));
        return new Operand(result.type(), Cost.metered(result));
    }

    private Argument.Body body(List<TypePattern> patterns, Argument.Lambda lambda) {
        Argument.Body body = lambda.bind()
                .apply(patterns.subList(0, lambda.parameters()).stream()
                        .map(pattern -> pattern.resolve(variables))
                        .toList());
        TypePattern result = patterns.get(lambda.parameters());
        SqlType found = body.result().type();
        if (result.isVariable()) {
            variables.putIfAbsent(result.name(), found);
        }
        SqlType wanted = result.resolve(variables);
        // a sum of decimals has one digit more than its state, which then fails only if it really overflows
        boolean keepsScale = found.is(Kind.DECIMAL) && wanted.is(Kind.DECIMAL) && found.scale() <= wanted.scale();
        if (!keepsScale && !Coercion.widens(found, wanted)) {
            throw new SqlException("The lambda of " + name + " gives " + found + ", but it must give " + wanted
                    + (result.isVariable() ? ", as the initial state does. Use CAST on one of them" : ""));
        }
        return new Argument.Body(body.result().as(wanted), body.firstSlot());
    }
}
