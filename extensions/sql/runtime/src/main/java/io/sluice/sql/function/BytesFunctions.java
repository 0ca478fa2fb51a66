/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Conversions between bytes and text or numbers. */
final class BytesFunctions {
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s");

    private enum TextEncoding {
        HEX,
        UTF8,
        ASCII,
        BASE64
    }

    private BytesFunctions() {}

    static Group group() {
        Group group = new Group("Bytes");
        group.define(
                        "TO_BYTES",
                        "Returns the bytes that a text stands for. The encoding is `hex`, `utf8`, `ascii` or `base64`."
                                + " Hex digits may be written as `0x1f` or `X'1f'`.")
                .overload(
                        "(text STRING, encoding STRING) -> BYTES",
                        call -> call.parse(1, BytesFunctions::encoding)
                                .strict((e, v) -> ByteBuffer.wrap(decode(e, (String) v[0], (TextEncoding) v[1]))));
        group.define("FROM_BYTES", "Writes bytes as text in an encoding of `TO_BYTES`. Hex digits are in upper case.")
                .overload(
                        "(bytes BYTES, encoding STRING) -> STRING",
                        call -> call.parse(1, BytesFunctions::encoding)
                                .strict((e, v) -> encode(
                                        e,
                                        Values.bytes(v[0]),
                                        (TextEncoding) v[1],
                                        HexFormat.of().withUpperCase())));
        group.define(
                        "ENCODE",
                        "Converts text from one encoding of `TO_BYTES` to another. Hex digits are in lower case.")
                .overload(
                        "(text STRING, from STRING, to STRING) -> STRING",
                        call -> call.parse(1, BytesFunctions::encoding)
                                .parse(2, BytesFunctions::encoding)
                                .strict((e, v) -> encode(
                                        e,
                                        decode(e, (String) v[0], (TextEncoding) v[1]),
                                        (TextEncoding) v[2],
                                        HexFormat.of())));
        group.define("MD5", "Returns the MD5 hash of the text in UTF-8, as 32 hex digits in lower case.")
                .overload("(text STRING) -> STRING", Implementation.unary(String.class, BytesFunctions::md5));
        number(group, "INT_FROM_BYTES", Kind.INTEGER, Integer.BYTES, ByteBuffer::getInt);
        number(group, "BIGINT_FROM_BYTES", Kind.BIGINT, Long.BYTES, ByteBuffer::getLong);
        number(group, "DOUBLE_FROM_BYTES", Kind.DOUBLE, Double.BYTES, ByteBuffer::getDouble);
        return group;
    }

    /** Runs a function of strings on bytes. ISO 8859-1 has exactly one character for each byte. */
    static Implementation asText(Implementation onText) {
        return call -> {
            Call textual = call;
            for (int i = 0; i < call.operands().size(); i++) {
                Operand operand = call.operands().get(i);
                if (operand.type().is(Kind.BYTES)) {
                    textual = textual.with(
                            i, convert(operand, SqlType.STRING, value -> new String(Values.bytes(value), ISO_8859_1)));
                }
            }
            UnaryOperator<Object> toBytes = text -> ByteBuffer.wrap(((String) text).getBytes(ISO_8859_1));
            Operand result = onText.bind(textual);
            return switch (call.result().kind()) {
                case BYTES -> convert(result, call.result(), toBytes);
                case ARRAY ->
                    convert(
                            result,
                            call.result(),
                            parts -> Values.list(parts).stream().map(toBytes).toList());
                default -> result;
            };
        };
    }

    private static Operand convert(Operand operand, SqlType type, UnaryOperator<Object> conversion) {
        return new Operand(type, evaluation -> {
            Object value = operand.evaluator().evaluate(evaluation);
            return value == null ? null : conversion.apply(value);
        });
    }

    private static void number(Group group, String name, Kind kind, int size, Function<ByteBuffer, Object> read) {
        group.define(
                        name,
                        "Reads a number from exactly " + size + " bytes. The order is `BIG_ENDIAN` or `LITTLE_ENDIAN`.")
                .overload(
                        "(bytes BYTES, [order STRING = 'BIG_ENDIAN']) -> " + kind,
                        call -> call.parse(1, BytesFunctions::order).strict((evaluation, v) -> {
                            byte[] bytes = Values.bytes(v[0]);
                            if (bytes.length != size) {
                                throw new RowException(name + " needs " + size + " bytes, not " + bytes.length);
                            }
                            return read.apply(ByteBuffer.wrap(bytes).order((ByteOrder) v[1]));
                        }));
    }

    private static ByteOrder order(String name) {
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "BIG_ENDIAN" -> ByteOrder.BIG_ENDIAN;
            case "LITTLE_ENDIAN" -> ByteOrder.LITTLE_ENDIAN;
            default ->
                throw new RowException(RowException.quote(name) + " is no byte order. Use BIG_ENDIAN or LITTLE_ENDIAN");
        };
    }

    private static TextEncoding encoding(String name) {
        try {
            return TextEncoding.valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            throw new RowException(RowException.quote(name) + " is no encoding. Use hex, utf8, ascii or base64");
        }
    }

    private static byte[] decode(Evaluation evaluation, String text, TextEncoding encoding) {
        try {
            byte[] bytes = switch (encoding) {
                case HEX -> HexFormat.of().parseHex(hexDigits(text));
                case UTF8 -> text.getBytes(UTF_8);
                case ASCII -> ascii(text);
                case BASE64 -> Base64.getDecoder().decode(standardBase64(text));
            };
            evaluation.requireSize(bytes.length);
            return bytes;
        } catch (IllegalArgumentException malformed) {
            throw new RowException(RowException.quote(text) + " is not valid " + encoding);
        }
    }

    private static byte[] ascii(String text) {
        if (!US_ASCII.newEncoder().canEncode(text)) {
            throw new RowException(RowException.quote(text) + " is not ASCII");
        }
        return text.getBytes(US_ASCII);
    }

    private static String text(byte[] bytes, Charset charset) {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException malformed) {
            throw new RowException(RowException.quote(new String(bytes, charset)) + " is not " + charset);
        }
    }

    private static String hexDigits(String text) {
        if (text.startsWith("0x")) {
            return (text.length() % 2 == 0 ? "" : "0") + text.substring(2);
        }
        boolean quoted = text.length() > 2 && text.regionMatches(true, 0, "x'", 0, 2) && text.endsWith("'");
        return quoted ? text.substring(2, text.length() - 1) : text;
    }

    /** Mail breaks base64 into lines, and URLs have two other digits. */
    private static String standardBase64(String text) {
        return WHITE_SPACE.matcher(text).replaceAll("").replace('-', '+').replace('_', '/');
    }

    private static String encode(Evaluation evaluation, byte[] bytes, TextEncoding encoding, HexFormat hex) {
        String text = switch (encoding) {
            case HEX -> hex.formatHex(bytes);
            case UTF8 -> text(bytes, UTF_8);
            case ASCII -> text(bytes, US_ASCII);
            case BASE64 -> Base64.getEncoder().encodeToString(bytes);
        };
        evaluation.requireSize(text.length());
        return text;
    }

    private static String md5(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException disabled) {
            throw new RowException("This Java runtime does not offer MD5");
        }
    }
}
