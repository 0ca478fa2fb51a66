/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.Settings;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.aggregate.Accumulator;
import io.sluice.sql.aggregate.Aggregates;
import io.sluice.sql.aggregate.InputKind;
import io.sluice.sql.evaluation.Argument;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.function.Functions;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compiles expressions over rows with given columns. The planner has already replaced each name by that of a column. */
public final class ExpressionCompiler {
    private final List<Field> columns;
    private final Map<Name, Integer> positions = new HashMap<>();
    private final Limits limits;
    private final Consumer<String> warnings;
    private final List<Field> variables = new ArrayList<>();

    public ExpressionCompiler(List<Field> columns, Limits limits, Consumer<String> warnings) {
        this.columns = columns;
        this.limits = limits;
        this.warnings = warnings;
        for (Field column : columns) {
            positions.put(column.name(), positions.size());
        }
    }

    /** A failure for one row is reported and gives null. Arguments, casts and the parts of constructors are compiled so too. */
    public Operand column(Expression expression) {
        return guarded(compile(expression), expression);
    }

    public Projection projection(List<Expression> expressions) {
        return new Projection(expressions.stream().map(this::column).toList());
    }

    public Accumulator aggregate(Expression expression, InputKind input, Settings settings) {
        Node.Call call = (Node.Call) expression.node();
        try {
            List<Operand> arguments =
                    expression.operands().stream().map(this::column).toList();
            return Aggregates.create(call.function(), arguments, call.distinct(), input, settings);
        } catch (SqlException mistake) {
            throw mistake.at(expression.position());
        }
    }

    /** A condition that is null or fails does not hold. */
    public Predicate<Evaluation> condition(Expression expression) {
        Evaluator test = guarded(typed(expression, SqlType.BOOLEAN), expression).evaluator();
        return evaluation -> Boolean.TRUE.equals(test.evaluate(evaluation));
    }

    /** The array whose elements a table function emits. */
    public Operand rows(Expression call) {
        return guarded(located(call, () -> function(call)), call);
    }

    /** The evaluator throws if a row has no result. */
    public Operand compile(Expression expression) {
        return located(expression, () -> dispatch(expression));
    }

    private Operand located(Expression expression, Supplier<Operand> compiler) {
        try {
            Operand operand = compiler.get();
            operand.type().requireWithin(limits);
            return operand;
        } catch (SqlException mistake) {
            throw mistake.at(expression.position());
        }
    }

    /** The caller knows that the expression must have this type. */
    Operand typed(Expression expression, SqlType type) {
        Operand operand = compile(expression);
        if (!Coercion.widens(operand.type(), type)) {
            throw expression.mistake("Expected " + type + ", but " + expression.brief() + " is " + operand.type());
        }
        return operand.as(type);
    }

    private Operand dispatch(Expression expression) {
        Node node = expression.node();
        if (node instanceof Operator operator) {
            return operation(operator, expression);
        } else if (node instanceof Node.Literal literal) {
            return Operand.constant(literal.type(), literal.value());
        } else if (node instanceof Node.Column column) {
            return read(column.name());
        } else if (node instanceof Node.Variable variable) {
            int slot = variables.stream().map(Field::name).toList().lastIndexOf(variable.name());
            if (slot < 0) {
                throw new SqlException(
                        "An aggregate or table function cannot read the lambda's parameter " + variable.name());
            }
            return new Operand(variables.get(slot).type(), evaluation -> evaluation.variable(slot));
        } else if (node instanceof Node.Call call) {
            requireScalar(call);
            return function(expression);
        } else if (node instanceof Node.Cast cast) {
            return guarded(compile(expression.operand(0)).as(cast.type()), expression);
        } else if (node instanceof Node.Member member) {
            return Nested.member(compile(expression.operand(0)), member.name());
        } else if (node instanceof Node.Struct struct) {
            return Nested.struct(
                    struct.fields(),
                    expression.operands().stream().map(this::column).toList());
        } else if (node instanceof Node.Over) {
            throw new SqlException("OVER can stand only in the SELECT list, and not inside another");
        }
        throw new SqlException("Only a function takes a lambda or a unit of time");
    }

    private Operand operation(Operator operator, Expression expression) {
        List<Expression> operands = expression.operands();
        return switch (operator) {
            case OR, AND, NOT ->
                Logic.of(
                        operator,
                        operands.stream()
                                .map(operand -> typed(operand, SqlType.BOOLEAN))
                                .toList());
            case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                Predicates.compare(operator, all(operands));
            case DISTINCT -> Predicates.distinct(all(operands));
            case IS_NULL -> Predicates.isNull(compile(operands.get(0)));
            case BETWEEN -> Predicates.between(all(operands));
            case IN -> Predicates.in(CommonType.of(operands, this::compile, limits));
            case LIKE ->
                Like.of(operands.stream()
                        .map(operand -> typed(operand, SqlType.STRING))
                        .toList());
            case ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER ->
                Arithmetic.of(operator, compile(operands.get(0)), compile(operands.get(1)));
            case CONCATENATE -> Arithmetic.concatenate(compile(operands.get(0)), compile(operands.get(1)));
            case NEGATE -> Arithmetic.negate(compile(operands.get(0)));
            case SUBSCRIPT -> Nested.subscript(compile(operands.get(0)), compile(operands.get(1)));
            case ARRAY -> Nested.array(parts(operands));
            case MAP -> Nested.map(parts(everySecond(operands, 0)), parts(everySecond(operands, 1)));
            case CASE -> Logic.searchedCase(all(operands));
            case SIMPLE_CASE -> Logic.simpleCase(all(operands));
        };
    }

    private List<Operand> parts(List<Expression> expressions) {
        return CommonType.of(expressions, this::column, limits);
    }

    static <T> List<T> everySecond(List<T> items, int first) {
        return IntStream.range(0, items.size() / 2)
                .mapToObj(i -> items.get(2 * i + first))
                .toList();
    }

    private List<Operand> all(List<Expression> expressions) {
        List<Operand> operands = new ArrayList<>();
        for (Expression expression : expressions) {
            operands.add(compile(expression));
        }
        return operands;
    }

    private Operand read(Name name) {
        Integer known = positions.get(name);
        if (known == null) {
            throw new SqlException("There is no column " + name + " here. Text stands in single quotes");
        }
        int index = known;
        return new Operand(columns.get(index).type(), evaluation -> evaluation.column(index));
    }

    private static void requireScalar(Node.Call call) {
        String name = call.function();
        if (Aggregates.exists(name)) {
            throw new SqlException(
                    "The aggregate " + name + " can stand only in SELECT and HAVING, and not inside another");
        } else if (Functions.isTable(name)) {
            throw new SqlException(
                    "The table function " + name
                            + " can stand only in the SELECT list of a query on a stream, not inside another or a lambda, and without GROUP BY");
        } else if (name.equals("LAG") || name.equals("ROW_NUMBER")) {
            throw new SqlException(name + " needs OVER, as in OVER (PARTITION BY k ORDER BY ROWTIME)");
        } else if (!Functions.isScalar(name)) {
            List<String> known = Stream.concat(Functions.all().stream(), Aggregates.all().stream())
                    .map(Documentation::name)
                    .toList();
            throw new SqlException("There is no function " + name + "." + Spelling.hint(name, known));
        }
    }

    private Operand function(Expression expression) {
        Node.Call call = (Node.Call) expression.node();
        if (call.distinct()) {
            throw new SqlException("Only COUNT takes DISTINCT");
        }
        List<Argument> arguments = new ArrayList<>();
        for (Expression operand : expression.operands()) {
            if (operand.node() instanceof Node.Lambda lambda) {
                arguments.add(new Argument.Lambda(
                        lambda.parameters().size(), types -> body(lambda, types, operand.operand(0))));
            } else {
                arguments.add(
                        operand.node() instanceof Node.Unit unit ? new Argument.Unit(unit.unit()) : column(operand));
            }
        }
        return Functions.call(call.function(), arguments, warnings);
    }

    private Argument.Body body(Node.Lambda lambda, List<SqlType> types, Expression body) {
        int first = variables.size();
        for (int i = 0; i < types.size(); i++) {
            variables.add(new Field(lambda.parameters().get(i), types.get(i)));
        }
        try {
            return new Argument.Body(compile(body), first);
        } finally {
            variables.subList(first, variables.size()).clear();
        }
    }

    private static Operand guarded(Operand operand, Expression expression) {
        Evaluator inner = operand.evaluator();
        if (operand.constant().isPresent() || expression.node() instanceof Node.Column || inner instanceof Guard) {
            return operand;
        }
        return new Operand(operand.type(), new Guard(inner, expression));
    }

    private static final class Guard implements Evaluator {
        private final Evaluator inner;
        private final Expression expression;

        /** Printed at the first failure, because every row of a topic may fail. */
        private String place;

        Guard(Evaluator inner, Expression expression) {
            this.inner = inner;
            this.expression = expression;
        }

        @Override
        public Object evaluate(Evaluation evaluation) {
            try {
                return inner.evaluate(evaluation);
            } catch (RuntimeException failure) {
                if (failure instanceof RowException unfit && unfit.isOverflow()) {
                    evaluation.problems().overflow();
                }
                place = place == null ? expression.brief() : place;
                evaluation
                        .problems()
                        .error(place, Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
                return null;
            }
        }
    }
}
