/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/**
 * Copies any value from JSON to CBOR and back, in the form that the libraries of JavaScript read: texts of CBOR in one piece, however long they are, and whole numbers of JSON without a
 * fraction or an exponent.
 */
final class ValueCopy {
    private ValueCopy() {}

    /**
     * @param in at the first token of the value; behind, at its last one
     * @param exact whether a number of JSON that a double would round becomes a decimal fraction
     */
    static void copy(JsonParser in, JsonGenerator out, boolean exact) throws IOException {
        int depth = 0;
        do {
            JsonToken token = in.currentToken();
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            if (exact && token == JsonToken.VALUE_NUMBER_FLOAT) {
                fraction(in.getText(), out);
            } else {
                token(in, token, out);
            }
        } while (depth > 0 && in.nextToken() != null);
    }

    private static void fraction(String text, JsonGenerator out) throws IOException {
        double near = Double.parseDouble(text);
        try {
            BigDecimal exact = new BigDecimal(text);
            if (Double.isInfinite(near) || exact.compareTo(BigDecimal.valueOf(near)) != 0) {
                out.writeNumber(exact);
                return;
            }
        } catch (NumberFormatException hugeExponent) {
            // It is zero or infinite.
        }
        out.writeNumber(near);
    }

    private static void token(JsonParser in, JsonToken token, JsonGenerator out) throws IOException {
        if (token == JsonToken.FIELD_NAME) {
            out.writeFieldName(new SerializedString(in.currentName()));
        } else if (token == JsonToken.VALUE_STRING) {
            text(in.getText(), out);
        } else if (!(in instanceof CBORParser)) {
            out.copyCurrentEvent(in);
        } else if (token == JsonToken.VALUE_NUMBER_FLOAT && WholeNumbers.read(in, Long.MIN_VALUE) != Long.MIN_VALUE) {
            out.writeNumber(WholeNumbers.read(in, Long.MIN_VALUE));
        } else {
            out.copyCurrentEventExact(in);
        }
    }

    /** In one piece: what Jackson writes from characters, it cuts in CBOR every few thousand of them. */
    static void text(String text, JsonGenerator out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeUTF8String(bytes, 0, bytes.length);
    }
}
