/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstLineTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void aPasswordInUtf16IsNotCutAtTheByteOfALineFeed(Charset charset) throws IOException {
        // One of the two bytes of Ċ is 0x0A.
        var in = new ByteArrayInputStream("\uFEFFaĊb\r\nmore\r\n".getBytes(charset));

        assertThat(FirstLine.read("password", in)).isEqualTo("aĊb");
    }
}
