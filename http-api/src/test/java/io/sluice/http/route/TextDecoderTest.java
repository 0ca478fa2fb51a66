/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.ContentTypes;
import akka.util.ByteString;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextDecoderTest {
    private static final String JSON = "{\"value\": \"Zoë costs 5 € \ud83d\ude00 \ufeff\"}\n";

    private static String decoded(Charset declared, byte[] bytes, int pieceBytes) {
        TextDecoder decoder = new TextDecoder(declared);
        ByteString text = ByteString.emptyByteString();
        for (ByteString left = ByteString.fromArray(bytes); !left.isEmpty(); left = left.drop(pieceBytes)) {
            text = text.concat(decoder.more(left.take(pieceBytes)));
        }
        return text.concat(decoder.end()).utf8String();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkNamesTheEncoding(Charset charset) {
        byte[] bytes = ("\ufeff" + JSON).getBytes(charset);

        for (int pieceBytes : new int[] {1, 2, 3, 7, 1_000}) {
            assertThat(decoded(StandardCharsets.UTF_8, bytes, pieceBytes))
                    .as("in pieces of %d", pieceBytes)
                    .isEqualTo(JSON);
        }
    }

    @Test
    void aTextOfFewBytesIsKnownToo() {
        assertThat(decoded(StandardCharsets.UTF_8, new byte[0], 1)).isEmpty();
        assertThat(decoded(StandardCharsets.UTF_8, "7".getBytes(StandardCharsets.UTF_8), 1))
                .isEqualTo("7");
        assertThat(decoded(StandardCharsets.UTF_8, "\ufeff7".getBytes(StandardCharsets.UTF_16LE), 1))
                .isEqualTo("7");
        assertThat(decoded(StandardCharsets.UTF_8, "\ufeff{}".getBytes(StandardCharsets.UTF_8), 1))
                .isEqualTo("{}");
    }

    @Test
    void anyOtherEncodingIsTheOneThatTheTypeNames() {
        String text = "{\"value\": \"Zoë\"}";

        assertThat(decoded(StandardCharsets.ISO_8859_1, text.getBytes(StandardCharsets.ISO_8859_1), 3))
                .isEqualTo(text);
        assertThat(decoded(StandardCharsets.ISO_8859_1, ("\ufeff" + text).getBytes(StandardCharsets.UTF_8), 3))
                .as("a mark is stronger")
                .isEqualTo(text);
        assertThat(decoded(StandardCharsets.US_ASCII, text.getBytes(StandardCharsets.UTF_8), 3))
                .as("UTF-8 is ASCII too")
                .isEqualTo(text);
        assertThatThrownBy(() -> TextDecoder.of(ContentTypes.parse("application/x-ndjson; charset=klingon")))
                .hasMessage("The charset of the Content-Type is not supported: \"klingon\".");
    }

    @Test
    void utf16WithoutAMarkNeedsItsName() {
        byte[] bytes = "[1]".getBytes(StandardCharsets.UTF_16LE);

        assertThat(decoded(StandardCharsets.UTF_16LE, bytes, 3)).isEqualTo("[1]");
        assertThatThrownBy(() -> decoded(StandardCharsets.UTF_8, bytes, 3))
                .hasMessageStartingWith("The body is not UTF-8");
    }

    @Test
    void halfACharacterAtTheEndIsNotForgotten() {
        byte[] bytes = "\ufeff[1]".getBytes(StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> decoded(StandardCharsets.UTF_8, java.util.Arrays.copyOf(bytes, 5), 2))
                .hasMessageStartingWith("The body is not valid UTF-16LE");
    }
}
