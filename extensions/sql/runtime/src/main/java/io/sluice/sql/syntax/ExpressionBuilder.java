/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;

/** Builds expressions from the parse tree. */
final class ExpressionBuilder extends SqlBaseVisitor<Expression> {
    private static final Pattern TAKES_UNIT = Pattern.compile("(DATE|TIME|TIMESTAMP)(ADD|SUB)");

    /** The aggregates that take {@code ROWTIME} for {@code *} or no argument. */
    private static final Pattern READS_TIME = Pattern.compile(
            "AVG|MIN|MAX|SUM|COUNT_DISTINCT|COLLECT_(LIST|SET)|(EARLIEST|LATEST)_BY_OFFSET|STDDEV_SAMP(LE)?");

    private final Bindings bindings;
    private final Limits limits;
    private final TypeBuilder types;
    private final List<Name> lambdaParameters = new ArrayList<>();
    private int depth;
    private long parameterNodes;
    private long parameterChars;

    ExpressionBuilder(Bindings bindings, Limits limits) {
        this.bindings = bindings;
        this.limits = limits;
        this.types = new TypeBuilder(bindings.types(), limits);
    }

    List<Expression> all(List<? extends ParseTree> trees) {
        List<Expression> built = new ArrayList<>();
        for (ParseTree tree : trees) {
            if (tree != null) {
                built.add(visit(tree));
            }
        }
        return built;
    }

    List<Expression> all(SqlParser.ExpressionsContext list) {
        return list == null ? List.of() : all(list.expression());
    }

    /** Every node passes here, so this bounds the depth of all later recursion, also for a long sum. */
    private Expression build(Node node, Token place, List<? extends ParseTree> operands) {
        Syntax.requireDepth(++depth, place, limits);
        Expression built = new Expression(node, all(operands), Words.position(place));
        depth--;
        return built;
    }

    private Expression build(Node node, Token place, ParseTree... operands) {
        return build(node, place, Arrays.asList(operands));
    }

    @Override
    public Expression visitExpression(SqlParser.ExpressionContext context) {
        return chain(Operator.OR, context, context.conjunction());
    }

    @Override
    public Expression visitConjunction(SqlParser.ConjunctionContext context) {
        return chain(Operator.AND, context, context.negation());
    }

    private Expression chain(Operator operator, ParserRuleContext context, List<? extends ParseTree> operands) {
        return operands.size() == 1 ? visit(operands.get(0)) : build(operator, context.getStart(), operands);
    }

    @Override
    public Expression visitNegation(SqlParser.NegationContext context) {
        if (context.negation() != null) {
            return build(Operator.NOT, context.getStart(), context.negation());
        }
        return visit(context.test() == null ? context.value() : context.test());
    }

    private Expression test(
            Operator operator, Token not, SqlParser.TestContext context, List<? extends ParseTree> others) {
        List<ParseTree> operands = new ArrayList<>(others);
        operands.add(0, ((SqlParser.NegationContext) context.getParent()).value());
        Expression test = build(operator, context.getStart(), operands);
        return not == null ? test : new Expression(Operator.NOT, List.of(test), test.position());
    }

    @Override
    public Expression visitComparison(SqlParser.ComparisonContext context) {
        return test(Operator.ofSign(context.sign.getText()), null, context, List.of(context.value()));
    }

    @Override
    public Expression visitBetween(SqlParser.BetweenContext context) {
        return test(Operator.BETWEEN, context.not, context, context.value());
    }

    @Override
    public Expression visitIn(SqlParser.InContext context) {
        return test(Operator.IN, context.not, context, context.expressions().expression());
    }

    @Override
    public Expression visitLike(SqlParser.LikeContext context) {
        return test(Operator.LIKE, context.not, context, Arrays.asList(context.value(), context.STRING()));
    }

    @Override
    public Expression visitTerminal(TerminalNode string) {
        return Expression.literal(SqlType.STRING, Words.text(string));
    }

    @Override
    public Expression visitIs(SqlParser.IsContext context) {
        return context.value() == null
                ? test(Operator.IS_NULL, context.not, context, List.of())
                : test(Operator.DISTINCT, context.not, context, List.of(context.value()));
    }

    @Override
    public Expression visitSubscript(SqlParser.SubscriptContext context) {
        return build(Operator.SUBSCRIPT, context.getStart(), context.value(), context.expression());
    }

    @Override
    public Expression visitMember(SqlParser.MemberContext context) {
        if (context.name() == null) {
            throw new SqlException(
                    "->* must be a whole entry of SELECT, without an alias", Words.position(context.getStop()));
        }
        return build(new Node.Member(Words.name(context.name())), context.getStop(), context.value());
    }

    @Override
    public Expression visitSigned(SqlParser.SignedContext context) {
        Token first = context.value().getStart();
        if (context.sign.getText().equals("+")) {
            return visit(context.value());
        }
        // the smallest integer exists only with its sign
        return first.equals(context.getStop())
                        && isNumber(first)
                        && !first.getText().startsWith("-")
                ? located(context.sign, () -> Literals.number("-" + first.getText(), limits))
                : build(Operator.NEGATE, context.sign, context.value());
    }

    @Override
    public Expression visitArithmetic(SqlParser.ArithmeticContext context) {
        return build(Operator.ofSign(context.sign.getText()), context.sign, context.value());
    }

    @Override
    public Expression visitConcatenation(SqlParser.ConcatenationContext context) {
        return build(Operator.CONCATENATE, context.sign, context.value());
    }

    @Override
    public Expression visitLiteral(SqlParser.LiteralContext context) {
        return literal(context.getStart());
    }

    Expression literal(Token token) {
        return located(token, () -> switch (token.getType()) {
            case SqlLexer.STRING -> Expression.literal(SqlType.STRING, Words.unquote(token));
            case SqlLexer.INTEGER, SqlLexer.DECIMAL, SqlLexer.DOUBLE -> Literals.number(token.getText(), limits);
            case SqlLexer.PARAMETER -> parameter(token.getText().substring(1));
            default ->
                Words.upper(token).equals("NULL")
                        ? Expression.literal(SqlType.NULL, null)
                        : Expression.literal(SqlType.BOOLEAN, Words.upper(token).equals("TRUE"));
        });
    }

    private Expression parameter(String name) {
        if (!bindings.parameters().containsKey(name)) {
            throw new SqlException("The parameter :" + name + " has no value. Pass one with the statement");
        }
        Expression value = Literals.parameter(bindings.parameters().get(name), limits, depth);
        parameterNodes += value.parts().size();
        limits.require(Limits.Limit.STATEMENT_BYTES, parameterNodes, "The number of values in the parameters");
        for (Expression part : value.parts()) {
            parameterChars += part.node() instanceof Node.Literal literal && literal.value() instanceof String text
                    ? text.length()
                    : 0;
        }
        limits.require(
                Limits.Limit.REQUEST_BYTES, parameterChars, "The length of the parameters, counted at each use,");
        return value;
    }

    private static boolean isNumber(Token token) {
        return token.getType() == SqlLexer.INTEGER
                || token.getType() == SqlLexer.DECIMAL
                || token.getType() == SqlLexer.DOUBLE;
    }

    private static Expression located(Token token, Supplier<Expression> builder) {
        try {
            return builder.get().at(Words.position(token));
        } catch (SqlException mistake) {
            throw mistake.at(Words.position(token));
        }
    }

    @Override
    public Expression visitChoice(SqlParser.ChoiceContext context) {
        Expression choice = build(
                context.subject == null ? Operator.CASE : Operator.SIMPLE_CASE,
                context.getStart(),
                context.expression());
        if (context.otherwise != null) {
            return choice;
        }
        return choice.with(Stream.concat(choice.operands().stream(), Stream.of(Expression.literal(SqlType.NULL, null)))
                .toList());
    }

    @Override
    public Expression visitCast(SqlParser.CastContext context) {
        return build(new Node.Cast(types.type(context.type())), context.getStart(), context.expression());
    }

    @Override
    public Expression visitTypedLiteral(SqlParser.TypedLiteralContext context) {
        if (Words.upper(context.getStart()).equals("DECIMAL")) {
            String digits = Words.text(context.STRING()).trim();
            return located(
                    context.getStop(), () -> Literals.number(digits.contains(".") ? digits : digits + ".", limits));
        }
        SqlType type = switch (Words.upper(context.getStart())) {
            case "DATE" -> SqlType.DATE;
            case "TIME" -> SqlType.TIME;
            case "TIMESTAMP" -> SqlType.TIMESTAMP;
            default ->
                throw new SqlException(
                        "An operator or a comma is missing before this text", Words.position(context.getStop()));
        };
        return build(new Node.Cast(type), context.getStart(), context.STRING());
    }

    @Override
    public Expression visitArray(SqlParser.ArrayContext context) {
        return build(
                Operator.ARRAY,
                context.getStart(),
                context.expressions() == null
                        ? List.of()
                        : context.expressions().expression());
    }

    @Override
    public Expression visitMap(SqlParser.MapContext context) {
        return build(Operator.MAP, context.getStart(), context.expression());
    }

    @Override
    public Expression visitStruct(SqlParser.StructContext context) {
        return build(
                new Node.Struct(context.name().stream().map(Words::name).toList()),
                context.getStart(),
                context.expression());
    }

    @Override
    public Expression visitCall(SqlParser.CallContext context) {
        String function = Words.name(context.function).text().toUpperCase(Locale.ROOT);
        boolean readsTime =
                context.argument().isEmpty() && READS_TIME.matcher(function).matches();
        if (context.star != null && !readsTime && !function.equals("COUNT")) {
            throw new SqlException(function + " does not take *", Words.position(context.star));
        }
        Expression call =
                build(new Node.Call(function, context.distinct != null), context.function, context.argument());
        if (readsTime) {
            call = call.with(List.of(Expression.column(Name.quoted("ROWTIME")).at(call.position())));
        } else if (TAKES_UNIT.matcher(function).matches() && !call.operands().isEmpty()) {
            List<Expression> arguments = new ArrayList<>(call.operands());
            Words.unit(context.argument(0).getText())
                    .ifPresent(unit -> arguments.set(0, build(new Node.Unit(unit), context.function)));
            call = call.with(arguments);
        }
        return context.over() == null ? call : over(call, context.over());
    }

    private Expression over(Expression call, SqlParser.OverContext context) {
        SqlParser.PrecedingContext start = context.preceding();
        boolean isRange = context.unit != null && Words.upper(context.unit).equals("RANGE");
        if (start != null && (isRange ? start.INTEGER() != null : start.duration() != null)) {
            throw new SqlException(
                    "ROWS takes a number, and RANGE a length of time such as INTERVAL '1' MINUTE",
                    Words.position(start.getStart()));
        }
        OptionalLong preceding = start == null
                ? OptionalLong.empty()
                : start.INTEGER() == null ? Words.millis(start.duration()) : Words.count(start.getStart());
        List<ParseTree> others = new ArrayList<>(List.of(context.expression()));
        if (context.expressions() != null) {
            others.addAll(context.expressions().expression());
        }
        Expression over = build(new Node.Over(isRange, preceding), context.getStart(), others);
        return over.with(
                Stream.concat(Stream.of(call), over.operands().stream()).toList());
    }

    @Override
    public Expression visitArgument(SqlParser.ArgumentContext context) {
        if (context.name().isEmpty()) {
            return visit(context.expression());
        }
        List<Name> parameters = context.name().stream().map(Words::name).toList();
        lambdaParameters.addAll(parameters);
        Expression lambda = build(new Node.Lambda(parameters), context.getStart(), context.expression());
        lambdaParameters
                .subList(lambdaParameters.size() - parameters.size(), lambdaParameters.size())
                .clear();
        return lambda;
    }

    @Override
    public Expression visitReference(SqlParser.ReferenceContext context) {
        Name name = Words.name(context.own);
        return build(
                context.source == null && lambdaParameters.contains(name)
                        ? new Node.Variable(name)
                        : new Node.Column(Optional.ofNullable(context.source).map(Words::name), name),
                context.getStart());
    }

    @Override
    public Expression visitBracketed(SqlParser.BracketedContext context) {
        return visit(context.expression());
    }
}
