/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import akka.http.javadsl.model.ContentType;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.settings.SavedText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;

/**
 * Makes plain UTF-8 of the text in one body. A byte-order mark names its encoding, or else the {@code Content-Type}
 * does, or else it is UTF-8.
 */
public final class TextDecoder {
    private static final int HEAD_BYTES = 4;
    private static final ByteString MARK = ByteString.fromString("\ufeff");
    private static final ByteString GZIP = ByteString.fromInts(0x1f, 0x8b);

    private final Charset declared;
    private ByteString begun = ByteString.emptyByteString();
    private boolean hasBegun;
    /** Null for UTF-8: that is passed on as it is, and checked by who reads it. */
    private CharsetDecoder decoder;

    TextDecoder(Charset declared) {
        // which is ASCII too, and some programs say that of all that they send
        this.declared = declared.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : declared;
    }

    /** @throws ProblemException if there is no such {@code charset} as the request's type names */
    static TextDecoder of(ContentType type) {
        try {
            return new TextDecoder(
                    type.getCharsetOption().map(charset -> charset.nioCharset()).orElse(StandardCharsets.UTF_8));
        } catch (UnsupportedCharsetException | java.nio.charset.IllegalCharsetNameException e) {
            throw Problem.of(
                            ProblemKind.WRONG_MEDIA_TYPE,
                            "The charset of the Content-Type is not supported: " + Problem.quoted(e.getMessage()) + ".")
                    .asException();
        }
    }

    /** A whole body. */
    public static byte[] utf8(Exchange exchange, ByteString body) {
        TextDecoder decoder = of(exchange.request().entity().getContentType());
        return decoder.more(body).concat(decoder.end()).toArray();
    }

    /** A body as it comes. */
    static Source<ByteString, ?> utf8(Exchange exchange, Source<ByteString, ?> body) {
        TextDecoder decoder = of(exchange.request().entity().getContentType());
        return body.filter(bytes -> !bytes.isEmpty())
                .concat(Source.single(ByteString.emptyByteString()))
                .map(bytes -> bytes.isEmpty() ? decoder.end() : decoder.more(bytes))
                .filter(bytes -> !bytes.isEmpty());
    }

    ByteString more(ByteString bytes) {
        if (hasBegun) {
            return decoder == null ? bytes : decode(bytes, false);
        }
        begun = begun.concat(bytes);
        return begun.size() < HEAD_BYTES ? ByteString.emptyByteString() : begin(false);
    }

    ByteString end() {
        if (!hasBegun) {
            return begin(true);
        }
        return decoder == null ? ByteString.emptyByteString() : decode(ByteString.emptyByteString(), true);
    }

    private ByteString begin(boolean end) {
        ByteString head = begun;
        begun = ByteString.emptyByteString();
        hasBegun = true;
        if (head.take(GZIP.size()).equals(GZIP)) {
            throw JsonBody.bad("The body is compressed with gzip: send the header Content-Encoding: gzip.");
        }
        ByteString first = head.take(HEAD_BYTES);
        Charset charset = SavedText.markedCharset(first.toArray()).orElse(declared);
        if (charset.equals(StandardCharsets.UTF_8) && first.indexOf((byte) 0) >= 0) {
            throw JsonBody.bad("The body is not UTF-8 (line 1): send UTF-8, or name its charset in the Content-Type.");
        }
        decoder = charset.equals(StandardCharsets.UTF_8) ? null : charset.newDecoder();
        ByteString text = decoder == null ? head : decode(head, end);
        return text.take(MARK.size()).equals(MARK) ? text.drop(MARK.size()) : text;
    }

    private ByteString decode(ByteString bytes, boolean end) {
        ByteBuffer in = begun.concat(bytes).toByteBuffer();
        CharBuffer out = CharBuffer.allocate((int) Math.ceil(in.remaining() * (double) decoder.maxCharsPerByte()) + 1);
        try {
            CoderResult result = decoder.decode(in, out, end);
            if (result.isError()) {
                result.throwException();
            }
        } catch (CharacterCodingException e) {
            throw JsonBody.bad("The body is not valid " + decoder.charset().name()
                    + ", the charset that its byte-order mark or its Content-Type specify.");
        }
        begun = ByteString.fromByteBuffer(in);
        return ByteString.fromString(out.flip().toString());
    }
}
