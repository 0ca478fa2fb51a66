/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ImmediateExecutor;
import io.sluice.node.net.TlsEngines;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.InvalidConfigException;
import io.sluice.settings.value.Principal;
import io.sluice.testing.TestCertificate;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Handshakes in memory, as between two nodes. */
class TlsEnginesTest {
    private static final TestCertificate CA = TestCertificate.authority("CN=ca");

    private final Map<String, String> settings = CA.localhost().settings();

    private TlsEngines engines(String engine) {
        settings.putAll(
                Map.of("listeners", "SSL://127.0.0.1:0", "ssl.client.auth", "required", "sluice.tls.engine", engine));
        return new TlsEngines(new TlsSource(
                BrokerSettings.parse(settings).security().listener("SSL"),
                new SimpleMeterRegistry(),
                InstantSource.system()));
    }

    /** Returns the cipher suite. */
    private static String handshake(TlsEngines engines, String host) {
        SslHandler accepting = engines.server(ByteBufAllocator.DEFAULT, ImmediateExecutor.INSTANCE);
        SslHandler connecting = engines.client(ByteBufAllocator.DEFAULT, host, 9093);
        accepting.setHandshakeTimeoutMillis(0);
        connecting.setHandshakeTimeoutMillis(0);
        EmbeddedChannel server = new EmbeddedChannel(accepting);
        EmbeddedChannel client = new EmbeddedChannel(connecting);
        try {
            while (!client.outboundMessages().isEmpty()) {
                server.writeInbound(client.<ByteBuf>readOutbound());
                while (!server.outboundMessages().isEmpty()) {
                    client.writeInbound(server.<ByteBuf>readOutbound());
                }
            }
            assertThat(engines.source().principal(accepting.engine().getSession()))
                    .contains(Principal.user("CN=localhost"));
            return accepting.engine().getSession().getCipherSuite();
        } finally {
            client.finishAndReleaseAll();
            server.finishAndReleaseAll();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"boringssl", "jdk"})
    void aWrongHostNameIsRefused(String engine) {
        assertThatThrownBy(() -> handshake(engines(engine), "other.invalid"))
                .rootCause()
                .hasMessageContaining("other.invalid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"boringssl", "jdk"})
    void theCheckOfHostNamesCanBeTurnedOff(String engine) {
        settings.put("ssl.endpoint.identification.algorithm", "");

        assertThat(handshake(engines(engine), "other.invalid")).startsWith("TLS_");
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.3,TLS_AES_256_GCM_SHA384,JDK", "TLSv1.2,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,BoringSSL"})
    void autoChoosesAnEngineThatObeysTheCipherSuites(String protocol, String suite, String chosen) {
        settings.putAll(Map.of("ssl.enabled.protocols", protocol, "ssl.cipher.suites", suite));

        TlsEngines engines = engines("auto");

        assertThat(engines.name()).isEqualTo(chosen);
        assertThat(handshake(engines, "127.0.0.1")).isEqualTo(suite);
    }

    @Test
    void anExplicitChoiceIsNotReplaced() {
        settings.put("ssl.cipher.suites", "TLS_AES_256_GCM_SHA384");

        assertThatThrownBy(() -> engines("boringssl"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("use auto or jdk");
    }
}
