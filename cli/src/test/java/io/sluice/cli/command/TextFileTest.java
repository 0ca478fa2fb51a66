/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aPasswordIsNotCutAtTheByteOfALineFeed(Charset charset) throws IOException {
        // One of the two bytes of Ċ is 0x0A.
        var in = new ByteArrayInputStream("\uFEFFaĊb\r\nmore\r\n".getBytes(charset));

        assertThat(TextFile.firstLine("password", in)).isEqualTo("aĊb");
    }
}
