/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import io.sluice.schemas.LimitException;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.math.BigInteger;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands between a user's text and Wire's parser. Wire recurses without a limit, takes quadratic time for comments and
 * for top-level declarations, and reads some literals differently from protoc.
 */
final class ProtoText {
    /** Longer than any double, and still quick to convert. */
    static final int NUMBER_LENGTH_MAX = 1000;

    private static final int COMPARISONS_PER_STEP = 100;
    private static final Pattern TOKEN = Pattern.compile("""
            (?xs) //[^\\n]*+ | /\\*.*?\\*/ | /\\*
            | "(?:[^"\\\\\\n]++|\\\\.)*+" | '(?:[^'\\\\\\n]++|\\\\.)*+'
            | \\d[\\w.+-]*+ | \\w++ | \\x20++ | .
            """);
    private static final Pattern OCTAL = Pattern.compile("0[0-7]+");
    private static final Pattern HEX = Pattern.compile("0[xX]\\p{XDigit}+");
    private static final Pattern GROUP_EXTENSION =
            Pattern.compile("\\bextend\\s++[\\w.]++\\s*+\\{[^}]*?\\bgroup\\s++\\w++\\s*+=");
    private static final Pattern WIRE_LOCATION = Pattern.compile("(?:Syntax error in )?\\.proto:(\\d+):\\d+");

    private final SchemaLimits limits;
    /** For each open bracket, the dots in the names that lead to it. A dot in the name of an option nests its value. */
    private final Deque<Integer> brackets = new ArrayDeque<>();

    private int dots;
    private int line = 1;
    private long declarations;

    private ProtoText(SchemaLimits limits) {
        this.limits = limits;
    }

    /** The strings in the result must be read with {@link #bytes}. */
    static ProtoFileElement parse(String text, SchemaLimits limits) {
        String prepared = prepare(text, limits);
        if (prepared.isBlank()) {
            throw new SchemaException("It is empty");
        } else if (GROUP_EXTENSION.matcher(prepared).find()) {
            throw new SchemaException("A group as an extension is not supported; use a message");
        }
        try {
            return ProtoParser.Companion.parse(Location.get(".proto"), prepared + "\n");
        } catch (RuntimeException e) {
            throw invalid(WIRE_LOCATION.matcher(String.valueOf(e.getMessage())).replaceAll("line $1"));
        }
    }

    /** Checks the limits, removes comments, makes integers decimal, and percent-encodes strings. Keeps the lines. */
    static String prepare(String text, SchemaLimits limits) {
        ProtoText scanner = new ProtoText(limits);
        StringBuilder out = new StringBuilder(text.length());
        for (Matcher tokens = TOKEN.matcher(text); tokens.find(); ) {
            scanner.count(tokens.group().charAt(0));
            out.append(scanner.rewrite(tokens.group()));
        }
        return out.toString();
    }

    static ByteString bytes(String parsed) {
        return ByteString.copyFrom(URLDecoder.decode(parsed, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1);
    }

    static String string(String parsed) {
        return bytes(parsed).toStringUtf8();
    }

    private void count(char token) {
        switch (token) {
            case '{', '[', '<' -> {
                if (brackets.isEmpty() && ++declarations * declarations / COMPARISONS_PER_STEP > limits.steps()) {
                    throw new LimitException(
                            "It has more than " + (declarations - 1) + " top-level declarations", SchemaLimits.STEPS);
                }
                brackets.push(dots);
                limits.requireDepth(brackets.size());
            }
            case '}', ']', '>' -> {
                brackets.poll();
                dots = token == '}' ? enclosingDots() : dots;
            }
            case ';', ',' -> dots = enclosingDots();
            // A full name has the levels of a package and those of a message.
            case '.' -> limits.requireDepth(++dots / 2);
            default -> {}
        }
    }

    private int enclosingDots() {
        return brackets.isEmpty() ? 0 : brackets.peek();
    }

    private String rewrite(String token) {
        char first = token.charAt(0);
        if (token.equals("/*") || token.equals("\"") || token.equals("'")) {
            throw here(token + " is not closed");
        } else if (first == '"' || first == '\'') {
            return encoded(token.substring(1, token.length() - 1));
        } else if (first >= '0' && first <= '9') {
            return decimal(token);
        } else if (first == '\n' || (first == '/' && token.length() > 1)) {
            int breaks = (int) token.chars().filter(c -> c == '\n').count();
            line += breaks;
            return " " + "\n".repeat(breaks);
        } else if (Character.isWhitespace(first) || first == '\uFEFF' || first == '+') {
            return " ";
        } else if (first < ' ' || first > '~' || first == '/') {
            throw here(
                    String.format(Locale.ROOT, "U+%04X is only allowed in strings and comments", token.codePointAt(0)));
        }
        return token;
    }

    private String encoded(String literal) {
        try {
            String bytes = TextFormat.unescapeBytes(literal).toString(StandardCharsets.ISO_8859_1);
            return '"' + URLEncoder.encode(bytes, StandardCharsets.ISO_8859_1) + '"';
        } catch (TextFormat.InvalidEscapeSequenceException e) {
            throw here(e.getMessage());
        }
    }

    private String decimal(String number) {
        if (number.length() > NUMBER_LENGTH_MAX) {
            throw here("a number has more than " + NUMBER_LENGTH_MAX + " digits");
        } else if (OCTAL.matcher(number).matches()) {
            return new BigInteger(number, 8).toString();
        } else if (HEX.matcher(number).matches()) {
            return new BigInteger(number.substring(2), 16).toString();
        } else if (number.indexOf('.') != number.lastIndexOf('.')) {
            throw here(number + " is not a number");
        }
        return number.replace("e+", "e").replace("E+", "E");
    }

    private SchemaException here(String problem) {
        return invalid("line " + line + ": " + problem);
    }

    private static SchemaException invalid(String problem) {
        return new SchemaException("It is not a valid .proto file: " + problem);
    }
}
