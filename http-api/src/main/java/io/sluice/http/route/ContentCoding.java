/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import akka.http.javadsl.model.HttpRequest;
import akka.japi.pf.PFBuilder;
import akka.stream.javadsl.Compression;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.util.Locale;
import java.util.zip.ZipException;

/**
 * What was done to a body to make it smaller on its way ({@code Content-Encoding}), and how it is undone: a piece at a time, so that a few bytes never become
 * many at once.
 */
enum ContentCoding {
    IDENTITY,
    GZIP,
    DEFLATE;

    /** Those that are understood, as {@code Accept-Encoding} says it. */
    static final String KNOWN = "gzip, deflate";

    static final int PIECE_BYTES = 64 << 10;

    /** @throws ProblemException if it is none that is known, or several */
    static ContentCoding of(HttpRequest request) {
        String name = HeaderLines.joined(request, "Content-Encoding")
                .orElse("identity")
                .trim();
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "identity" -> IDENTITY;
            case "gzip", "x-gzip" -> GZIP;
            case "deflate" -> DEFLATE;
            default ->
                throw Problem.of(
                                ProblemKind.WRONG_ENCODING,
                                "The Content-Encoding must be gzip, deflate or none, not " + Problem.quoted(name) + ".")
                        .asException();
        };
    }

    /** The bytes as they were before; fails with a {@link ProblemException} if that can't be known. */
    Source<ByteString, ?> decode(Source<ByteString, ?> bytes) {
        return switch (this) {
            case IDENTITY -> bytes;
            case GZIP ->
                bytes.via(Compression.gunzip(PIECE_BYTES))
                        .mapError(new PFBuilder<Throwable, Throwable>()
                                .match(ZipException.class, e -> wrong("gzip", e))
                                .match(java.util.zip.DataFormatException.class, e -> wrong("gzip", e))
                                .build());
            case DEFLATE -> {
                Inflation inflation = new Inflation();
                yield bytes.filter(piece -> !piece.isEmpty())
                        .concat(Source.single(ByteString.emptyByteString()))
                        .flatMapConcat(piece -> Source.fromIterator(() -> inflation.of(piece)));
            }
        };
    }

    static ProblemException wrong(String coding, Exception e) {
        return JsonBody.bad("The body does not match its Content-Encoding, " + coding
                + (e.getMessage() == null ? "." : " (" + e.getMessage() + ")."));
    }
}
