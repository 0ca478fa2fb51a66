/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import io.sluice.http.filter.Expression.Literal;
import io.sluice.http.filter.Expression.Operator;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Reads a filter by recursive descent:
 *
 * <pre>
 *  either     = both { "||" both }
 *  both       = single { "&amp;&amp;" single }
 *  single     = "!" single | "(" either ")" | test
 *  test       = field [ compare literal | "in" "[" literal { "," literal } "]" | "startsWith" string | "glob" string | "contains" literal
 *                     | "icontains" string ]
 *  compare    = "==" | "!=" | "&lt;" | "&lt;=" | "&gt;" | "&gt;="
 *  field      = "key" | "value" | "partition" | "headers" ( "." name | "[" string "]" ) | "$" { "." name | "[" string "]" | "[" index "]" }
 *  literal    = string | number | "true" | "false" | "null"
 * </pre>
 *
 * A {@linkplain Parameters parameter} may stand for any operand but the pattern of {@code glob}, also for a whole list.
 */
final class FilterParser {
    /** Parentheses and negations within each other. */
    static final int MAX_DEPTH = 64;

    private static final BigDecimal MAX_INDEX = BigDecimal.valueOf(Integer.MAX_VALUE);

    private static final Map<String, Operator> OPERATORS = Map.of(
            "==", Operator.EQUAL,
            "!=", Operator.NOT_EQUAL,
            "<", Operator.LESS,
            "<=", Operator.LESS_OR_EQUAL,
            ">", Operator.GREATER,
            ">=", Operator.GREATER_OR_EQUAL);

    private static final List<String> TEXT_OPERATORS = List.of("startsWith", "contains", "icontains", "glob");

    private final List<Token> tokens;
    private final JsonFields.Builder jsonFields;
    private final Parameters parameters;
    private int at;
    private int depth;

    FilterParser(String text, Map<String, ?> parameters, JsonFields.Builder jsonFields) throws FilterSyntaxException {
        this.parameters = new Parameters(parameters);
        this.tokens = new FilterLexer(text).tokens();
        this.jsonFields = jsonFields;
    }

    Expression parse() throws FilterSyntaxException {
        Expression expression = either();
        if (peek().kind() != Token.Kind.END) {
            throw wrong("expected &&, || or the end, got " + peek().described());
        }
        parameters.requireAllUsed(peek());
        return expression;
    }

    private Expression either() throws FilterSyntaxException {
        Expression left = both();
        while (accept("||")) {
            left = new Expression.Or(left, both());
        }
        return left;
    }

    private Expression both() throws FilterSyntaxException {
        Expression left = single();
        while (accept("&&")) {
            left = new Expression.And(left, single());
        }
        return left;
    }

    private Expression single() throws FilterSyntaxException {
        if (!peek().is("!") && !peek().is("(")) {
            return test();
        }
        if (++depth > MAX_DEPTH) {
            throw wrong("more than " + MAX_DEPTH + " parentheses and negations within each other");
        }
        Expression inner;
        if (accept("!")) {
            inner = new Expression.Not(single());
        } else {
            at++;
            inner = either();
            expect(")");
        }
        depth--;
        return inner;
    }

    private Expression test() throws FilterSyntaxException {
        if (accept("$")) {
            return jsonTest(path());
        }
        if (accept("partition")) {
            if (TEXT_OPERATORS.stream().anyMatch(peek()::is)) {
                throw wrong("partition is a number, " + peek().text() + " is for text");
            }
            return compared(Field.Partition.INSTANCE);
        }
        return textTest(text());
    }

    private Expression jsonTest(List<Object> path) throws FilterSyntaxException {
        if (accept("contains")) {
            return new Expression.Compare(
                    new Field.Json(jsonFields.contains(path, literal(part()))),
                    Operator.EQUAL,
                    Expression.Constant.TRUE);
        }
        Field.Json field = new Field.Json(jsonFields.slot(path));
        if (accept("startsWith")) {
            String prefix = textPart("startsWith").text();
            return new Expression.StringTest(field, string -> string.startsWith(prefix));
        }
        if (accept("icontains")) {
            Predicate<ByteBuffer> test = ignoringCase(textPart("icontains"));
            return new Expression.StringTest(field, string -> test.test(Phrase.encoded(string)));
        }
        if (accept("glob")) {
            return new Expression.StringTest(field, glob()::matches);
        }
        return compared(field);
    }

    private Expression textTest(Field.Text field) throws FilterSyntaxException {
        if (accept("contains")) {
            return new Expression.TextTest(field, phrase(textPart("contains"))::isIn);
        }
        if (accept("icontains")) {
            return new Expression.TextTest(field, ignoringCase(textPart("icontains")));
        }
        if (accept("startsWith")) {
            return new Expression.TextTest(field, phrase(textPart("startsWith"))::begins);
        }
        if (accept("glob")) {
            Glob glob = glob();
            return new Expression.TextTest(field, bytes -> glob.matches(Phrase.decoded(bytes)));
        }
        if (field == Field.Value.INSTANCE && (peek().is(".") || peek().is("["))) {
            throw wrong("value is the whole value; its JSON fields are written $.name");
        }
        return compared(field);
    }

    /** What all fields have in common. */
    private Expression compared(Field field) throws FilterSyntaxException {
        Operator operator = peek().kind() == Token.Kind.SYMBOL ? OPERATORS.get(peek().text()) : null;
        if (operator != null) {
            at++;
            return compare(field, operator, operand());
        }
        if (!accept("in")) {
            return new Expression.Exists(field);
        }
        if (peek().kind() == Token.Kind.PARAMETER) {
            return anyOf(field, parameters.list(next()));
        }
        expect("[");
        Expression any = compare(field, Operator.EQUAL, operand());
        while (accept(",")) {
            any = new Expression.Or(any, compare(field, Operator.EQUAL, operand()));
        }
        expect("]");
        return any;
    }

    /** The tree is balanced, so that a long list needs no deep stack. */
    private Expression anyOf(Field field, List<Token> literals) throws FilterSyntaxException {
        int size = literals.size();
        return switch (size) {
            case 0 -> new Expression.InNothing(field);
            case 1 -> compare(field, Operator.EQUAL, literals.get(0));
            default ->
                new Expression.Or(
                        anyOf(field, literals.subList(0, size / 2)), anyOf(field, literals.subList(size / 2, size)));
        };
    }

    private Expression compare(Field field, Operator operator, Token token) throws FilterSyntaxException {
        Literal literal = literal(field, token);
        boolean ordered = operator != Operator.EQUAL && operator != Operator.NOT_EQUAL;
        if (ordered && literal instanceof Expression.Constant) {
            throw new FilterSyntaxException(
                    token.position(), token.described() + " has no order: only == and != compare with it");
        }
        if (!(field instanceof Field.Text text)) {
            return new Expression.Compare(field, operator, literal);
        }
        if (ordered) {
            String given = token.text();
            return new Expression.TextTest(
                    text, bytes -> operator.holds(Phrase.decoded(bytes).compareTo(given)));
        }
        Expression equal = literal == Expression.Constant.NULL
                ? isNull(text)
                : new Expression.TextTest(text, new FilterValues.Equal(phrase(token)));
        return operator == Operator.EQUAL ? equal : new Expression.Not(equal);
    }

    /** A record without key or value has null there; one without a header has nothing that could be null. */
    private static Expression isNull(Field.Text field) {
        Expression noBytes = new Expression.Not(new Expression.HasBytes(field));
        return field instanceof Field.Header ? new Expression.And(new Expression.Exists(field), noBytes) : noBytes;
    }

    /** Text and the partition are always of one type: a comparison with another one can never hold, and was not meant. */
    private static Literal literal(Field field, Token token) throws FilterSyntaxException {
        Literal literal = literal(token);
        boolean number = literal instanceof Expression.Number;
        if (field == Field.Partition.INSTANCE && !number) {
            throw new FilterSyntaxException(token.position(), "partition is a number, not " + token.described());
        }
        if (field instanceof Field.Text
                && (number || literal == Expression.Constant.TRUE || literal == Expression.Constant.FALSE)) {
            throw new FilterSyntaxException(
                    token.position(), "key, value and headers are text: write \"" + token.text() + "\" in quotes");
        }
        return literal;
    }

    private static Literal literal(Token token) throws FilterSyntaxException {
        if (token.kind() == Token.Kind.STRING) {
            return new Expression.Text(token.text());
        }
        if (token.kind() == Token.Kind.NUMBER) {
            return number(token);
        }
        if (token.is("true")) {
            return Expression.Constant.TRUE;
        }
        if (token.is("false")) {
            return Expression.Constant.FALSE;
        }
        if (token.is("null")) {
            return Expression.Constant.NULL;
        }
        throw new FilterSyntaxException(
                token.position(), "expected a string, a number, true, false or null, got " + token.described());
    }

    private static Literal number(Token token) throws FilterSyntaxException {
        try {
            return JsonFields.number(new BigDecimal(token.text()));
        } catch (NumberFormatException e) {
            throw new FilterSyntaxException(token.position(), "the number is out of range");
        }
    }

    private Token operand() throws FilterSyntaxException {
        return parameters.bound(next());
    }

    /** What a field must contain or start with. */
    private Token part() throws FilterSyntaxException {
        Token written = peek();
        Token part = operand();
        if (written.kind() == Token.Kind.PARAMETER && part.text().isEmpty()) {
            throw Parameters.wrong(written, "is empty, so any text would match");
        }
        return part;
    }

    private Token textPart(String operator) throws FilterSyntaxException {
        return string(operator, part());
    }

    private Glob glob() throws FilterSyntaxException {
        if (peek().kind() == Token.Kind.PARAMETER) {
            throw Parameters.wrong(peek(), "cannot be a pattern: use ==, startsWith or contains");
        }
        return new Glob(string("glob", next()).text());
    }

    private static Token string(String operator, Token token) throws FilterSyntaxException {
        if (token.kind() != Token.Kind.STRING) {
            throw new FilterSyntaxException(
                    token.position(), "expected a string after " + operator + ", got " + token.described());
        }
        return token;
    }

    private static Phrase phrase(Token string) throws FilterSyntaxException {
        try {
            return new Phrase(string.text());
        } catch (CharacterCodingException e) {
            throw halfOfAPair(string);
        }
    }

    private static Predicate<ByteBuffer> ignoringCase(Token string) throws FilterSyntaxException {
        try {
            return Phrase.ignoringCase(string.text());
        } catch (CharacterCodingException e) {
            throw halfOfAPair(string);
        }
    }

    private static FilterSyntaxException halfOfAPair(Token string) {
        return new FilterSyntaxException(string.position(), "the string has half of a surrogate pair");
    }

    private Field.Text text() throws FilterSyntaxException {
        if (accept("key")) {
            return Field.Key.INSTANCE;
        }
        if (accept("value")) {
            return Field.Value.INSTANCE;
        }
        if (!accept("headers")) {
            throw wrong("expected key, value, headers, partition or $, got " + peek().described());
        }
        if (accept(".")) {
            return new Field.Header(name());
        }
        expect("[");
        String name = string("[", next()).text();
        expect("]");
        return new Field.Header(name);
    }

    /** Names and indexes. */
    private List<Object> path() throws FilterSyntaxException {
        List<Object> path = new ArrayList<>();
        while (true) {
            if (accept(".")) {
                path.add(name());
            } else if (accept("[")) {
                path.add(peek().kind() == Token.Kind.STRING ? next().text() : (Object) index());
                expect("]");
            } else {
                return path;
            }
        }
    }

    private String name() throws FilterSyntaxException {
        if (peek().kind() != Token.Kind.NAME) {
            throw wrong("expected a name after '.', got " + peek().described());
        }
        return next().text();
    }

    private Integer index() throws FilterSyntaxException {
        Token token = peek();
        if (token.kind() != Token.Kind.NUMBER
                || !token.text().chars().allMatch(c -> c >= '0' && c <= '9')
                || new BigDecimal(token.text()).compareTo(MAX_INDEX) > 0) {
            throw wrong("expected the name of a field in quotes or an index from 0 on, got " + token.described());
        }
        at++;
        return Integer.valueOf(token.text());
    }

    private Token peek() {
        return tokens.get(at);
    }

    private Token next() {
        return tokens.get(at++);
    }

    private boolean accept(String symbolOrName) {
        if (peek().is(symbolOrName)) {
            at++;
            return true;
        }
        return false;
    }

    private void expect(String symbol) throws FilterSyntaxException {
        if (!accept(symbol)) {
            throw wrong("expected '" + symbol + "', got " + peek().described());
        }
    }

    private FilterSyntaxException wrong(String message) {
        return new FilterSyntaxException(peek().position(), message);
    }
}
