/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import io.sluice.http.encoding.Encoding;
import io.sluice.http.route.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** The values of a filter's parameters. Each becomes one literal without passing the lexer, so it cannot be syntax. */
final class Parameters {
    /** Elements of all lists. A list counts each time that it is used. */
    static final int MAX_ELEMENTS = 4096;

    private final Map<String, ?> values;
    private final SortedSet<String> unused;
    private long elements;

    Parameters(Map<String, ?> values) {
        this.values = values;
        this.unused = new TreeSet<>(values.keySet());
    }

    /** The literal that a parameter stands for. Any other token stays as it is. */
    Token bound(Token token) throws FilterSyntaxException {
        return token.kind() == Token.Kind.PARAMETER ? literal(token, value(token)) : token;
    }

    List<Token> list(Token parameter) throws FilterSyntaxException {
        if (!(value(parameter) instanceof List<?> list)) {
            throw wrong(parameter, "must be a list");
        }
        elements += list.size();
        if (elements > MAX_ELEMENTS) {
            throw wrong(parameter, "exceeds the " + MAX_ELEMENTS + " elements that all lists may have");
        }
        List<Token> literals = new ArrayList<>();
        for (Object element : list) {
            literals.add(literal(parameter, element));
        }
        return literals;
    }

    /** A value that nothing uses hints at a forgotten condition. */
    void requireAllUsed(Token end) throws FilterSyntaxException {
        if (!unused.isEmpty()) {
            throw new FilterSyntaxException(
                    end.position(), "the parameter " + Problem.quoted(unused.first()) + " is not used");
        }
    }

    /** Null is refused: an application's unset variable would match the records that lack a key. */
    private Object value(Token parameter) throws FilterSyntaxException {
        String name = parameter.text().substring(1);
        Object value = values.get(name);
        if (value == null) {
            throw wrong(parameter, "has no value");
        }
        unused.remove(name);
        return value;
    }

    private static Token literal(Token parameter, Object value) throws FilterSyntaxException {
        if (value instanceof String text) {
            if (Encoding.utf8(text) == null) {
                throw wrong(parameter, "has half of a surrogate pair");
            }
            return new Token(Token.Kind.STRING, text, parameter.position());
        } else if (value instanceof Number) {
            return new Token(Token.Kind.NUMBER, value.toString(), parameter.position());
        } else if (value instanceof Boolean) {
            return new Token(Token.Kind.NAME, value.toString(), parameter.position());
        }
        throw wrong(parameter, "has a value that is not a string, a number, true or false");
    }

    static FilterSyntaxException wrong(Token parameter, String what) {
        return new FilterSyntaxException(parameter.position(), "the parameter " + parameter.text() + " " + what);
    }
}
