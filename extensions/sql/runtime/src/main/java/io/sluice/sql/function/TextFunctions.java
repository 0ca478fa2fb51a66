/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static io.sluice.sql.function.Implementation.nullable;
import static io.sluice.sql.function.Implementation.strict;
import static io.sluice.sql.function.Implementation.unary;

import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.RowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/** Functions on strings. Positions and lengths count code points, so no function cuts an emoji in two. */
final class TextFunctions {
    private static final Pattern ESCAPE = Pattern.compile("\\G\\\\u(\\p{XDigit}{4})");
    private static final int ESCAPE_LENGTH = 6;
    private static final int UUID_BYTES = 16;

    private TextFunctions() {}

    static Group group() {
        Group group = new Group("Text");
        letters(group);
        searching(group);
        withBytes(group);
        masks(group);
        return group;
    }

    private static void letters(Group group) {
        String signature = "(text STRING) -> STRING";
        group.define("LCASE", "Converts to lower case.")
                .overload(signature, unary(String.class, text -> text.toLowerCase(Locale.ROOT)));
        group.define("UCASE", "Converts to upper case.")
                .overload(signature, unary(String.class, text -> text.toUpperCase(Locale.ROOT)));
        group.define(
                        "INITCAP",
                        "Starts each word with a capital, and converts the rest to lower case. White space separates words, and is removed at the start.")
                .overload(signature, unary(String.class, TextFunctions::capitalize));
        group.define("TRIM", "Removes spaces and ASCII control characters from both ends.")
                .overload(signature, unary(String.class, String::trim));
        group.define(
                        "CHR",
                        "Returns the character with a Unicode code point, which is a number or text such as"
                                + " `'\\u20ac'`.")
                .overload("(code INTEGER) -> STRING", unary(Integer.class, TextFunctions::character))
                .overload("(code STRING) -> STRING", unary(String.class, TextFunctions::unescape));
        group.define("UUID", "Returns a random UUID of version 4, or writes 16 bytes as a UUID.")
                .overload(
                        "() -> STRING", nullable((e, none) -> UUID.randomUUID().toString()))
                .overload("(bytes BYTES) -> STRING", unary(ByteBuffer.class, TextFunctions::uuid));
    }

    private static void searching(Group group) {
        group.define(
                        "INSTR",
                        "Returns the position of `part`, counted from 1. The search begins at `start`, and goes"
                                + " backwards from the end if `start` is negative. It gives 0 if `part` does not occur"
                                + " often enough.")
                .overload(
                        "(text STRING, part STRING, [start INTEGER = 1], [occurrence INTEGER = 1]) -> INTEGER",
                        strict(TextFunctions::position));
        group.define("REPLACE", "Replaces each occurrence of `part`, unless that is empty.")
                .overload(
                        "(text STRING, part STRING, replacement STRING) -> STRING",
                        strict((e, v) -> replace(e, (String) v[0], (String) v[1], (String) v[2])));
        group.define("ELT", "Returns the choice at a position, counted from 1, or null if there is none.")
                .overload(
                        "(position INTEGER, choice STRING...) -> STRING",
                        nullable((e, v) -> v[0] instanceof Integer n && n >= 1 && n < v.length ? v[n] : null));
        group.define(
                        "FIELD",
                        "Returns the position of the first choice that equals `text`, counted from 1. It gives 0 if"
                                + " there is none, or if `text` is null.")
                .overload(
                        "(text STRING, choice STRING...) -> INTEGER",
                        nullable((e, v) -> v[0] == null
                                ? 0
                                : Arrays.asList(v).subList(1, v.length).indexOf(v[0]) + 1));
        group.define(
                        "SPLIT_TO_MAP",
                        "Splits text into entries, and each entry into a key and a value. Entries without"
                                + " `key_delimiter` are left out, and the last of equal keys wins. An empty or repeated delimiter"
                                + " is an error.")
                .overload(
                        "(text STRING, entry_delimiter STRING, key_delimiter STRING) -> MAP<STRING, STRING>",
                        strict((e, v) -> splitToMap(e, (String) v[0], (String) v[1], (String) v[2])));
    }

    private static void withBytes(Group group) {
        forBoth(
                group.define("LEN", "Returns the number of code points or bytes."),
                "(text STRING) -> INTEGER",
                unary(String.class, TextFunctions::length));
        forBoth(
                group.define(
                        "SUBSTRING",
                        "Returns the part that begins at `start`, counted from 1. A negative start counts from the"
                                + " end. Without a length, the part goes to the end."),
                "(text STRING, start INTEGER, [length INTEGER]) -> STRING",
                strict((e, v) -> substring((String) v[0], (int) v[1], v.length > 2 ? (int) v[2] : Integer.MAX_VALUE)));
        forBoth(
                group.define("CONCAT", "Joins the parts. Nulls are skipped."),
                "(part STRING...) -> STRING",
                nullable((e, v) -> join(e, "", v, 0)));
        forBoth(
                group.define("CONCAT_WS", "Joins the parts with a separator. Null parts are skipped."),
                "(separator STRING, part STRING...) -> STRING",
                nullable((e, v) -> v[0] == null ? null : join(e, (String) v[0], v, 1)));
        forBoth(
                group.define(
                        "SPLIT",
                        "Splits at each delimiter, and keeps empty parts. An empty delimiter separates all characters"
                                + " or bytes."),
                "(text STRING, delimiter STRING) -> ARRAY<STRING>",
                strict((e, v) -> split(e, (String) v[0], (String) v[1])));
        String padded = "(text STRING, length INTEGER, padding STRING) -> STRING";
        forBoth(
                group.define(
                        "LPAD",
                        "Repeats the padding on the left until the length is reached. Longer text loses its end. An"
                                + " empty padding or a negative length is an error."),
                padded,
                pad((text, fill) -> fill + text));
        forBoth(group.define("RPAD", "Pads as `LPAD` does, but on the right."), padded, pad(String::concat));
    }

    private static void masks(Group group) {
        String masks =
                "[upper STRING = 'X'], [lower STRING = 'x'], [digit STRING = 'n'], [other STRING = '-']) -> STRING";
        String counted = "(text STRING, count INTEGER, " + masks;
        group.define(
                        "MASK",
                        "Replaces capitals, lower-case letters, digits and other characters, each with the first"
                                + " character of its mask. A null mask leaves its characters as they are.")
                .overload("(text STRING, " + masks, Mask.all());
        group.define("MASK_LEFT", "Masks the first `count` characters as `MASK` does.")
                .overload(counted, Mask.where((index, length, count) -> index < count));
        group.define("MASK_RIGHT", "Masks the last `count` characters as `MASK` does.")
                .overload(counted, Mask.where((index, length, count) -> index >= length - count));
        group.define("MASK_KEEP_LEFT", "Masks all but the first `count` characters as `MASK` does.")
                .overload(counted, Mask.where((index, length, count) -> index >= count));
        group.define("MASK_KEEP_RIGHT", "Masks all but the last `count` characters as `MASK` does.")
                .overload(counted, Mask.where((index, length, count) -> index < length - count));
    }

    private static void forBoth(Definition definition, String signature, Implementation onText) {
        definition
                .overload(signature, onText)
                .overload(signature.replace("STRING", "BYTES").replace("text", "bytes"), BytesFunctions.asText(onText));
    }

    private static String capitalize(String text) {
        StringBuilder result = new StringBuilder(text.length());
        text.stripLeading().toLowerCase(Locale.ROOT).codePoints().forEach(letter -> {
            boolean first = result.isEmpty() || Character.isWhitespace(result.charAt(result.length() - 1));
            result.appendCodePoint(first ? Character.toUpperCase(letter) : letter);
        });
        return result.toString();
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    /** The index of the code point at a position, which is counted from 0. */
    private static int index(String text, int position) {
        return length(text) == text.length() ? position : text.offsetByCodePoints(0, position);
    }

    private static String character(int code) {
        if (!Character.isValidCodePoint(code) || Character.getType(code) == Character.SURROGATE) {
            throw new RowException(code + " is no character");
        }
        return Character.toString(code);
    }

    private static String unescape(String code) {
        StringBuilder units = new StringBuilder();
        ESCAPE.matcher(code).results().forEach(unit -> units.append((char) HexFormat.fromHexDigits(unit.group(1))));
        if (code.isEmpty() || units.length() * ESCAPE_LENGTH != code.length()) {
            throw new RowException(RowException.quote(code) + " is no character. Write it as in \\u20ac");
        }
        return units.toString();
    }

    private static String uuid(ByteBuffer bytes) {
        if (bytes.remaining() != UUID_BYTES) {
            throw new RowException("A UUID has " + UUID_BYTES + " bytes, not " + bytes.remaining());
        }
        return new UUID(bytes.getLong(0), bytes.getLong(Long.BYTES)).toString();
    }

    private static Integer position(Evaluation evaluation, Object[] v) {
        String text = (String) v[0];
        String part = (String) v[1];
        int start = (int) v[2];
        int occurrence = (int) v[3];
        long first = start > 0 ? start - 1 : (long) length(text) + start + 1 - length(part);
        if (start == 0 || first < 0 || first > length(text)) {
            return 0;
        }
        Cost.search(evaluation, text, part);
        int from = index(text, (int) first);
        for (int seen = 1; seen <= occurrence && from >= 0 && from <= text.length(); seen++) {
            int found = start > 0 ? text.indexOf(part, from) : text.lastIndexOf(part, from);
            if (found < 0 || seen == occurrence) {
                return found < 0 ? 0 : text.codePointCount(0, found) + 1;
            }
            from = found + Integer.signum(start);
        }
        return 0;
    }

    private static String replace(Evaluation evaluation, String text, String part, String replacement) {
        if (part.isEmpty()) {
            return text;
        }
        Cost.search(evaluation, text, part);
        long count = 0;
        for (int at = 0; (at = text.indexOf(part, at)) >= 0; at += part.length()) {
            count++;
        }
        evaluation.requireSize(text.length() + count * (replacement.length() - part.length()));
        return text.replace(part, replacement);
    }

    private static String substring(String text, int start, int length) {
        int all = length(text);
        int from = Math.max(0, start < 0 ? all + start : Math.min(start - 1, all));
        return text.substring(index(text, from), index(text, from + Math.clamp(length, 0, all - from)));
    }

    private static String join(Evaluation evaluation, String separator, Object[] parts, int first) {
        StringJoiner text = new StringJoiner(separator);
        for (int i = first; i < parts.length; i++) {
            if (parts[i] != null) {
                evaluation.requireSize(text.add((String) parts[i]).length());
            }
        }
        return text.toString();
    }

    static List<String> split(Evaluation evaluation, String text, String delimiter) {
        if (delimiter.isEmpty()) {
            evaluation.spend(text.length());
            return text.isEmpty()
                    ? List.of("")
                    : text.codePoints().mapToObj(Character::toString).toList();
        }
        Cost.search(evaluation, text, delimiter);
        List<String> parts = new ArrayList<>();
        int from = 0;
        for (int at = text.indexOf(delimiter); at >= 0; at = text.indexOf(delimiter, from)) {
            evaluation.spend(1);
            parts.add(text.substring(from, at));
            from = at + delimiter.length();
        }
        parts.add(text.substring(from));
        return parts;
    }

    private static Map<String, String> splitToMap(Evaluation evaluation, String text, String outer, String inner) {
        if (outer.isEmpty() || inner.isEmpty() || outer.equals(inner)) {
            throw new RowException("The two delimiters must differ, and must not be empty");
        }
        Map<String, String> map = new HashMap<>();
        for (String entry : split(evaluation, text, outer)) {
            List<String> parts = split(evaluation, entry, inner);
            if (parts.size() > 1) {
                map.put(parts.get(0), entry.substring(parts.get(0).length() + inner.length()));
            }
        }
        return map;
    }

    private static Implementation pad(BinaryOperator<String> attach) {
        return strict((evaluation, v) -> {
            String text = (String) v[0];
            int length = (int) v[1];
            String padding = (String) v[2];
            if (length < 0 || padding.isEmpty()) {
                throw new RowException("The length must not be negative, and the padding must not be empty");
            }
            evaluation.requireSize(length);
            int missing = length - length(text);
            return missing <= 0
                    ? substring(text, 1, length)
                    : attach.apply(text, substring(padding.repeat(missing / length(padding) + 1), 1, missing));
        });
    }
}
