/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.TestCertificate;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedAuthoritiesTest {
    private static final TestCertificate CA = TestCertificate.authority("CN=ca");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkHidesNoCertificate(Charset charset) throws Exception {
        Path file = Files.writeString(folder.resolve("ca.pem"), "\uFEFF" + CA.certificatePem(), charset);

        assertThat(TrustedAuthorities.read(file)).isNotNull();
    }

    @Test
    void aBinaryCertificateIsReadAsItIs() throws Exception {
        Path file = Files.write(folder.resolve("ca.der"), CA.certificate().getEncoded());

        assertThat(TrustedAuthorities.read(file)).isNotNull();
    }
}
