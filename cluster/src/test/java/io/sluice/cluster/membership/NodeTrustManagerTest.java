/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.TestCertificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node that connects checks the certificate of the other side too. */
class NodeTrustManagerTest {
    private static final TestCertificate CA = TestCertificate.authority("CN=ca");
    private static final String NODES = "nodes.invalid";

    private static void checkServer(TestCertificate server) throws CertificateException {
        Map<String, String> settings = CA.issue("CN=one", NODES, "localhost").settings();
        settings.put("listeners", "SSL://127.0.0.1:0");
        TlsSource own = new TlsSource(
                BrokerSettings.parse(settings).security().listener("SSL"),
                new SimpleMeterRegistry(),
                InstantSource.system());
        // TLS 1.3 has no authentication type, so the JDK passes this word.
        new NodeTrustManager(own.material())
                .checkServerTrusted(server.chain().toArray(X509Certificate[]::new), "UNKNOWN");
    }

    @Test
    void theNameOfTheNodesCountsOnlyFromTheTrustedAuthority() {
        TestCertificate untrusted = TestCertificate.authority("CN=other").issue("CN=two", NODES);

        assertThatCode(() -> checkServer(CA.issue("CN=two", NODES))).doesNotThrowAnyException();
        assertThatThrownBy(() -> checkServer(untrusted)).isInstanceOf(CertificateException.class);
    }

    @Test
    void aClientOfTheSameAuthorityIsNoNode() {
        assertThatThrownBy(() -> checkServer(CA.localhost())).hasMessageContaining("none of this node's DNS names");
    }
}
