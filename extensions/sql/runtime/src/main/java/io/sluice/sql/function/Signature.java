/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.SqlType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The parameters and the result of an overload, read from the text that the manual shows:
 *
 * <pre>{@code
 * (text STRING, [start INTEGER = 1], [length INTEGER]) -> STRING    optional, with and without a default
 * (value T...) -> T                                                 once or more
 * (array ARRAY<T>, function (T) => U) -> ARRAY<U>                   a lambda
 * }</pre>
 */
record Signature(String text, List<Parameter> parameters, boolean variadic, TypePattern result) {
    private static final Pattern TOKEN = Pattern.compile("\\w+|'[^']*'|\\.\\.\\.|=>|->|\\S");

    record Parameter(TypePattern type, boolean optional, Optional<Operand> standard) {}

    boolean takes(int count) {
        long required =
                parameters.stream().filter(parameter -> !parameter.optional()).count();
        return count >= required && (variadic || count <= parameters.size());
    }

    TypePattern typeAt(int index) {
        return parameters.get(Math.min(index, parameters.size() - 1)).type();
    }

    static Signature parse(String text) {
        Deque<String> tokens = new ArrayDeque<>();
        TOKEN.matcher(text).results().forEach(token -> tokens.add(token.group()));
        List<Parameter> parameters = new ArrayList<>();
        boolean variadic = false;
        expect(tokens, "(");
        while (!skip(tokens, ")")) {
            boolean optional = skip(tokens, "[");
            tokens.remove(); // the name is only for the reader
            TypePattern type = type(tokens);
            variadic = skip(tokens, "...");
            Optional<Operand> standard = skip(tokens, "=") ? Optional.of(literal(tokens.remove())) : Optional.empty();
            parameters.add(new Parameter(type, optional, standard));
            skip(tokens, "]");
            skip(tokens, ",");
        }
        expect(tokens, "->");
        return new Signature(text, parameters, variadic, type(tokens));
    }

    private static TypePattern type(Deque<String> tokens) {
        List<TypePattern> arguments = new ArrayList<>();
        List<String> fields = new ArrayList<>();
        String name = tokens.remove();
        boolean lambda = name.equals("(");
        if (lambda || skip(tokens, "<")) {
            do {
                if (name.equals("STRUCT")) {
                    fields.add(tokens.remove());
                }
                arguments.add(type(tokens));
            } while (skip(tokens, ","));
            expect(tokens, lambda ? ")" : ">");
        }
        if (lambda) {
            expect(tokens, TypePattern.LAMBDA);
            arguments.add(type(tokens));
        }
        return new TypePattern(lambda ? TypePattern.LAMBDA : name, arguments, fields);
    }

    private static Operand literal(String token) {
        return token.startsWith("'")
                ? Operand.constant(SqlType.STRING, token.substring(1, token.length() - 1))
                : Operand.constant(SqlType.INTEGER, Integer.valueOf(token));
    }

    private static boolean skip(Deque<String> tokens, String token) {
        return token.equals(tokens.peek()) && tokens.remove(token);
    }

    private static void expect(Deque<String> tokens, String token) {
        if (!skip(tokens, token)) {
            throw new IllegalArgumentException("A signature needs " + token + " before " + tokens);
        }
    }
}
