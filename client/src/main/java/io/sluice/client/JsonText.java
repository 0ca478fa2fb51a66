/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes the little JSON (RFC 8259) that transactions and decoded records need, so that the client depends on no library. */
final class JsonText {
    private static final int DEPTH_MAX = 200;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private final String text;
    private int at;

    private JsonText(String text) {
        this.text = text;
    }

    /**
     * Reads an object. Its values are maps, lists, strings, {@link BigDecimal}s, booleans and null.
     *
     * @throws IllegalArgumentException if the text is not a JSON object
     */
    static Map<String, Object> parse(String text) {
        JsonText in = new JsonText(text);
        in.expect("{");
        Map<String, Object> object = in.object(0);
        if (!text.substring(in.at).isBlank()) {
            throw in.invalid();
        }
        return object;
    }

    /** Like {@link #parse}, for a value of any type. */
    static Object parseValue(String text) {
        JsonText in = new JsonText(text);
        Object value = in.value(0);
        if (!text.substring(in.at).isBlank()) {
            throw in.invalid();
        }
        return value;
    }

    private Object value(int depth) {
        if (depth > DEPTH_MAX) {
            throw invalid();
        } else if (take("{")) {
            return object(depth);
        } else if (take("[")) {
            List<Object> array = new ArrayList<>();
            items("]", () -> array.add(value(depth + 1)));
            return array;
        } else if (take("\"")) {
            return string();
        } else if (take("true")) {
            return true;
        } else if (take("false")) {
            return false;
        }
        return take("null") ? null : number();
    }

    private Map<String, Object> object(int depth) {
        Map<String, Object> object = new LinkedHashMap<>();
        items("}", () -> {
            expect("\"");
            String name = string();
            expect(":");
            object.put(name, value(depth + 1));
        });
        return object;
    }

    private void items(String end, Runnable item) {
        if (!take(end)) {
            do {
                item.run();
            } while (take(","));
            expect(end);
        }
    }

    private String string() {
        StringBuilder string = new StringBuilder();
        for (char c = next(); c != '"'; c = next()) {
            string.append(c == '\\' ? unescape(next()) : c);
        }
        return string.toString();
    }

    private char unescape(char c) {
        if (c == 'u') {
            return (char) HexFormat.fromHexDigits(new String(new char[] {next(), next(), next(), next()}));
        } else if (ESCAPES.indexOf(c) < 0) {
            throw invalid();
        }
        return ESCAPED.charAt(ESCAPES.indexOf(c));
    }

    private BigDecimal number() {
        int start = at;
        while (at < text.length() && "+-.0123456789eE".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return new BigDecimal(text.substring(start, at));
    }

    private char next() {
        if (at == text.length()) {
            throw invalid();
        }
        return text.charAt(at++);
    }

    private boolean take(String word) {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        boolean found = text.startsWith(word, at);
        at += found ? word.length() : 0;
        return found;
    }

    private void expect(String word) {
        if (!take(word)) {
            throw invalid();
        }
    }

    private IllegalArgumentException invalid() {
        return new IllegalArgumentException("invalid JSON at character " + at);
    }

    /** Writes maps, lists, strings, numbers, booleans and null. */
    static String of(Object value) {
        StringBuilder out = new StringBuilder();
        write(value, out);
        return out.toString();
    }

    private static void write(Object value, StringBuilder out) {
        String separator = "";
        if (value instanceof Map<?, ?> object) {
            out.append('{');
            for (Map.Entry<?, ?> member : object.entrySet()) {
                quote(member.getKey().toString(), out.append(separator));
                write(member.getValue(), out.append(':'));
                separator = ",";
            }
            out.append('}');
        } else if (value instanceof List<?> array) {
            out.append('[');
            for (Object element : array) {
                write(element, out.append(separator));
                separator = ",";
            }
            out.append(']');
        } else if (value instanceof String string) {
            quote(string, out);
        } else {
            out.append(value);
        }
    }

    private static void quote(String string, StringBuilder out) {
        out.append('"');
        string.codePoints().forEach(c -> {
            if (c != '/' && ESCAPED.indexOf(c) >= 0) {
                out.append('\\').append(ESCAPES.charAt(ESCAPED.indexOf(c)));
            } else if (c < ' ' || Character.getType(c) == Character.SURROGATE) {
                out.append("\\u").append(HexFormat.of().toHexDigits((char) c));
            } else {
                out.appendCodePoint(c);
            }
        });
        out.append('"');
    }
}
