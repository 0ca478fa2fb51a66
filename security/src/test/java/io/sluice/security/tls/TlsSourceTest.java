/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.InvalidConfigException;
import io.sluice.testing.LogLines;
import io.sluice.testing.TestCertificate;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsSourceTest {
    private static final String PASSWORD = "marked-password";
    private static final TestCertificate CA = TestCertificate.authority("CN=ca");
    private static final TestCertificate FIRST = CA.localhost();

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Map<String, String> settings = CA.trustSettings();
    private final LogLines log = new LogLines(TlsSource.class.getName());
    private Instant now = Instant.now();
    private Path key;
    private Path chain;

    @BeforeEach
    void writeFiles(@TempDir Path folder) throws IOException {
        key = folder.resolve("tls.key");
        chain = folder.resolve("tls.crt");
        write(FIRST);
        settings.put("listeners", "SSL://127.0.0.1:0");
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", key + "," + chain);
    }

    @AfterEach
    void stopLogging() {
        log.close();
    }

    private void write(TestCertificate certificate) throws IOException {
        Files.writeString(key, certificate.keyPem());
        Files.writeString(chain, certificate.certificatePem());
    }

    private TlsSource open() {
        return new TlsSource(BrokerSettings.parse(settings).security().listener("SSL"), meters, () -> now);
    }

    private void assertRefused(String message) {
        assertThatThrownBy(this::open)
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContainingAny("marked", "\n", "BEGIN");
    }

    private void useStore(String prefix, KeyStore store, Path file) throws Exception {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        settings.putAll(Map.of(
                prefix + ".type",
                store.getType(),
                prefix + ".location",
                file.toString(),
                prefix + ".password",
                PASSWORD));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void readsJavaStores(String type) throws Exception {
        settings.remove("ssl.truststore.certificates");
        useStore("ssl.keystore", FIRST.keyStore(type, PASSWORD), key);
        useStore("ssl.truststore", CA.trustStore(type), chain);

        TlsMaterial material = open().material();

        assertThat(material.chain()).isEqualTo(FIRST.chain());
        assertThat(material.trustsItself()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"ssl.keystore.password,the password is wrong", "ssl.key.password,check ssl.key.password"})
    void namesTheWrongPasswordWithoutShowingIt(String setting, String message) throws Exception {
        useStore("ssl.keystore", FIRST.keyStore("JKS", PASSWORD), key);
        settings.put(setting, "marked-wrong");

        assertRefused(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void readsAStoreWithAnEmptyPassword(String type) throws Exception {
        try (OutputStream out = Files.newOutputStream(key)) {
            FIRST.keyStore(type, "").store(out, new char[0]);
        }
        settings.putAll(Map.of(
                "ssl.keystore.type", type, "ssl.keystore.location", key.toString(), "ssl.keystore.password", ""));

        assertThat(open().material().chain()).isEqualTo(FIRST.chain());
    }

    @Test
    void anEmptyPasswordStillReadsATrustStoreThatHasOne() throws Exception {
        settings.remove("ssl.truststore.certificates");
        useStore("ssl.truststore", CA.trustStore("JKS"), key.resolveSibling("trusted.jks"));
        settings.put("ssl.truststore.password", "");

        assertThat(open().material().trustsItself()).isTrue();
    }

    @Test
    void readsPemFromTheSettings() {
        settings.remove("ssl.keystore.location");
        settings.putAll(FIRST.settings());

        assertThat(open().material().chain()).containsExactly(FIRST.certificate());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void readsPemWithAByteOrderMark(Charset charset) throws IOException {
        Files.writeString(key, "\uFEFF" + FIRST.keyPem(), charset);
        Files.writeString(chain, "\uFEFF" + FIRST.certificatePem(), charset);

        assertThat(open().material().chain()).containsExactly(FIRST.certificate());
    }

    @Test
    void readsPkcs1() throws IOException {
        TestCertificate rsa = CA.issue("CN=rsa", "RSA", now.plus(Duration.ofDays(90)));
        write(rsa);
        Files.writeString(key, TestCertificate.pem("RSA PRIVATE KEY", withoutPkcs8(rsa)));

        assertThat(open().material().chain()).containsExactly(rsa.certificate());
    }

    @Test
    void anUnsupportedCipherIsNotReportedAsAWrongPassword() throws IOException {
        byte[] pbes2WithTripleDes = HexFormat.of()
                .parseHex("304e06092a864886f70d01050d3041302906092a864886f70d01050c301c0408221bd38406ca6bb2"
                        + "02020800300c06082a864886f70d02090500301406082a864886f70d03070408aab69daac6a882ca");
        byte[] encrypted = Der.encode(Der.SEQUENCE, pbes2WithTripleDes, Der.encode(Der.OCTET_STRING, new byte[8]));
        Files.writeString(key, TestCertificate.pem("ENCRYPTED PRIVATE KEY", encrypted));
        settings.put("ssl.key.password", PASSWORD);

        assertRefused("convert it with openssl");
    }

    @Test
    void readsSec1() throws IOException {
        byte[] p256 = HexFormat.of().parseHex("06082a8648ce3d030107");
        byte[] number = Der.read(ByteBuffer.wrap(withoutPkcs8(FIRST))).child(Der.OCTET_STRING);
        byte[] sec1 = Der.encode(
                Der.SEQUENCE, new byte[] {2, 1, 1}, Der.encode(Der.OCTET_STRING, number), Der.encode(0xa0, p256));
        Files.writeString(
                key, TestCertificate.pem("EC PARAMETERS", p256) + TestCertificate.pem("EC PRIVATE KEY", sec1));

        assertThat(open().material().chain()).containsExactly(FIRST.certificate());
    }

    private static byte[] withoutPkcs8(TestCertificate certificate) {
        return Der.read(ByteBuffer.wrap(certificate.key().getEncoded())).child(Der.OCTET_STRING);
    }

    @Test
    void readsAnEncryptedKeyOnlyWithItsPassword() throws Exception {
        Cipher cipher = Cipher.getInstance("PBEWithHmacSHA256AndAES_256");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                SecretKeyFactory.getInstance(cipher.getAlgorithm())
                        .generateSecret(new PBEKeySpec(PASSWORD.toCharArray())));
        byte[] pbes2 = Der.encode(
                Der.SEQUENCE,
                HexFormat.of().parseHex("06092a864886f70d01050d"),
                cipher.getParameters().getEncoded());
        byte[] encrypted =
                Der.encode(Der.OCTET_STRING, cipher.doFinal(FIRST.key().getEncoded()));
        Files.writeString(
                key, TestCertificate.pem("ENCRYPTED PRIVATE KEY", Der.encode(Der.SEQUENCE, pbes2, encrypted)));
        assertRefused("set ssl.key.password");

        settings.put("ssl.key.password", PASSWORD);

        assertThat(open().material().chain()).containsExactly(FIRST.certificate());
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.keystore.location,'',has no key",
        "ssl.keystore.location,missing.pem,no such file",
        "ssl.keystore.key,marked,set only one",
        "ssl.truststore.certificates,marked,found no certificate",
        "ssl.truststore.certificates,'',needs ssl.truststore.location",
        "ssl.cipher.suites,TLS_X,TLS_X is not supported",
        "ssl.enabled.protocols,TLSv1.1,TLSv1.2"
    })
    void explainsABadSettingInOneLine(String setting, String value, String message) {
        settings.put("ssl.client.auth", "required");
        settings.put(setting, value);

        assertRefused(message);
    }

    @Test
    void aNewKeyAppliesWhenItsCertificateHasArrived() throws IOException {
        TlsSource source = open();
        TestCertificate second = CA.localhost();
        Files.writeString(key, second.keyPem());
        source.reload();
        assertThat(source.material().chain()).containsExactly(FIRST.certificate());
        Files.writeString(chain, second.certificatePem());

        source.reload();

        assertThat(source.material().chain()).containsExactly(second.certificate());
    }

    static Stream<Arguments> unusable() {
        TestCertificate expired = CA.issue("CN=old", "EC", Instant.now().minus(Duration.ofDays(1)));
        TestCertificate indirect = CA.intermediate("CN=issuer").localhost();
        String leafOnly = new TestCertificate(indirect.key(), List.of(indirect.certificate())).certificatePem();
        return Stream.of(
                Arguments.of("found no certificate", FIRST, ""),
                Arguments.of(
                        "CERTIFICATE is incomplete",
                        FIRST,
                        FIRST.certificatePem().substring(0, 100)),
                Arguments.of("does not match", indirect, FIRST.certificatePem()),
                Arguments.of("valid only from", expired, expired.certificatePem()),
                Arguments.of("the chain is incomplete", indirect, leafOnly),
                Arguments.of("the chain is broken", indirect, leafOnly + CA.certificatePem()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unusable")
    void anUnusableChangeCostsOneLineAndKeepsTheOldMaterial(String problem, TestCertificate owner, String certificates)
            throws IOException {
        TlsSource source = open();
        TlsMaterial old = source.material();
        source.reload();
        Files.writeString(key, owner.keyPem());
        Files.writeString(chain, certificates);

        source.reload();
        source.reload();

        assertThat(source.material()).isSameAs(old);
        assertThat(log.containing("")).singleElement().asString().contains(problem, chain.toString());
        assertThat(meters.get("sluice.tls.reload.failed").counter().count()).isEqualTo(1);
    }

    @Test
    void warnsOnceADayInTheLastTwoWeeks() {
        TlsSource source = open();

        for (int hoursLeft : new int[] {15 * 24, 13 * 24, 13 * 24 - 1, 24}) {
            now = source.material().notAfter().minus(Duration.ofHours(hoursLeft));
            source.reload();
        }

        assertThat(log.containing("expires at")).hasSize(2);
        assertThat(meters.get("sluice.tls.certificate.expiry").gauge().value()).isEqualTo(86_400);
    }

    @Test
    void aClientWithoutARequiredCertificateIsNotEvenAnonymous() {
        settings.put("ssl.client.auth", "required");
        TlsSource source = open();

        assertThat(source.principal(source.serverEngine().getSession())).isEmpty();
    }
}
