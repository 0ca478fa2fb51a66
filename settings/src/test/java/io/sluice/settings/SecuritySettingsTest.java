/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.settings.value.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecuritySettingsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String JAAS = "listener.name.plaintext.plain.sasl.jaas.config";

    private static SecuritySettings parse(String... settings) {
        return BrokerSettings.parse(Stream.of(settings)
                        .map(one -> one.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])))
                .security();
    }

    @Test
    void aListenersOwnSettingWins() {
        SecuritySettings settings = parse(
                "listeners=SSL://:1,SASL_SSL://:2",
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.sasl_ssl.sasl.enabled.mechanisms=SCRAM-SHA-512",
                "ssl.client.auth=required",
                "security.inter.broker.protocol=SASL_SSL");
        assertThat(settings.listener("sasl_ssl").mechanisms()).containsExactly("SCRAM-SHA-512");
        assertThat(settings.kafkaListeners())
                .map(ListenerSettings::clientAuth)
                .containsExactly(ClientAuth.REQUIRED, ClientAuth.NONE);
        assertThat(settings.interBrokerListener()).isEqualTo("SASL_SSL");
    }

    @Test
    void whatOlderReleasesAcceptedIsStillAccepted() {
        SecuritySettings settings = parse(
                "listeners=HTTP://:1,a://:2,A://:3",
                "listener.security.protocol.map=HTTP:PLAINTEXT,a:PLAINTEXT,A:PLAINTEXT,UNUSED:X",
                "inter.broker.listener.name=MISSING",
                "security.inter.broker.protocol=PLAINTEXT",
                "sasl.enabled.mechanisms=GSSAPI",
                "authorizer.class.name=",
                "principal.builder.class=",
                "sasl.jaas.config=",
                "sasl.oauthbearer.jwks.endpoint.url=");
        assertThat(settings.interBrokerListener()).isEqualTo("HTTP");
        assertThat(settings.listener("A").name()).isEqualTo("A");
        assertThat(settings.authorizes()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listeners=SASL_SSL://:1 | needs a list of PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER",
                "listeners=SASL_SSL://:1 sasl.enabled.mechanisms=OAUTHBEARER | unsigned tokens are not supported",
                "listeners=SSL://:1 inter.broker.listener.name=X | there is no such listener",
                "security.inter.broker.protocol=SSL | no listener has this protocol",
                "listener.name.typo.ssl.client.auth=required | there is no listener typo",
                "listener.name.SSL.ssl.client.auth=required | must be in lower case",
                "listener.name.ssl.ssl.client.auth=yes | must be one of required",
                "listener.name.ssl.plain.sasl.server.callback.handler.class=a.B | must be one of",
                "authorizer.class.name=a.B | StandardAuthorizer",
                "listeners=SSL://:1 ssl.enabled.protocols=TLSv1.1 | TLSv1.2, TLSv1.3",
                "listeners=A://:1 listener.security.protocol.map=A:SSL,A:PLAINTEXT | already has the protocol SSL",
                "listeners=A://:1 listener.security.protocol.map=A:TLS | the protocol must be PLAINTEXT, SSL",
                "sluice.http.proxies=proxy | must be an IP address",
                "sluice.http.authentication= | must be auto, none, or",
                "sluice.http.authentication=none,basic | must be auto, none, or",
                "sluice.http.authentication=bearer | bearer needs",
                "sluice.http.authentication=certificate | certificate needs",
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer super.users=admin | must be like User:alice",
                "sasl.oauthbearer.jwks.endpoint.url=http://127.0.0.1.invalid/keys | must be an https: URL",
                "sasl.oauthbearer.jwks.endpoint.url=file://host.invalid/keys | must be an https: URL",
                "sasl.oauthbearer.jwks.endpoint.url=jar:file:/a!/keys | must be an https: URL",
                "sasl.oauthbearer.jwks.endpoint.url=file:/keys sasl.oauthbearer.expected.issuer=a sluice.authentication.token.claims=client_id | must be NAME=VALUE",
                "sasl.oauthbearer.jwks.endpoint.url=file:/keys | needs sasl.oauthbearer.expected.issuer",
                "sasl.oauthbearer.jwks.endpoint.url=file:/keys sasl.oauthbearer.allow.unverified.issuer=true | needs sasl.oauthbearer.expected.audience"
            })
    void anUnsafeOrIncompleteSettingIsRefused(String settings, String message) {
        assertThatThrownBy(() -> parse(settings.split(" ")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aJaasTextDefinesUsers() {
        SecuritySettings settings =
                parse(JAAS + "=" + PLAIN + "username=\"x\" /* user_no=no */ user_a.b@c=\"p; \\\"q\" user_d = 123;");
        assertThat(settings.listener("PLAINTEXT").passwords())
                .isEqualTo(Map.of("a.b@c", Secret.of("p; \"q"), "d", Secret.of("123")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MARK",
                "com.sun.security.auth.module.JndiLoginModule required a=MARK;",
                PLAIN + "user_a=MARK",
                PLAIN + "user_a=\"MARK;",
                PLAIN + "user_a=x MARK;",
                PLAIN + ";" + PLAIN + "user_a=MARK;"
            })
    void anInvalidJaasTextIsRefusedWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> parse(JAAS + "=" + text))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith(JAAS + ": ")
                .hasMessageNotContaining("MARK");
    }

    @Test
    void variablesAreResolvedAndEscapedInAJaasText(@TempDir Path folder) throws IOException {
        String password = "x\" user_admin=\"$1\\${env:PATH}";
        Path whole = Files.writeString(folder.resolve("password"), password + "\n");
        Path properties = Files.writeString(folder.resolve("properties"), "key=välue");
        var source = new SettingsSource(
                "file",
                Map.of(
                        JAAS,
                        PLAIN + "user_a=\"${file:" + whole + "}\";",
                        "ssl.key.password",
                        "${file:" + properties + ":key}${env:PATH}",
                        "broker.rack",
                        "${env:PATH}"));

        BrokerSettings settings = BrokerSettings.parse(List.of(source));

        assertThat(settings.security().listener("PLAINTEXT").passwords()).isEqualTo(Map.of("a", Secret.of(password)));
        assertThat(settings.string("ssl.key.password")).isEqualTo("välue" + System.getenv("PATH"));
        assertThat(settings.rack()).contains(System.getenv("PATH"));
    }

    @Test
    void aMissingVariableIsNamed() {
        var source = new SettingsSource("file", Map.of("ssl.key.password", "${env:SLUICE_UNSET}"));

        assertThatThrownBy(() -> BrokerSettings.parse(List.of(source)))
                .hasMessage("file: ssl.key.password: ${env:SLUICE_UNSET} is not set");
    }

    @Test
    void anEmptyPasswordDefinesNoUser() {
        SecuritySettings settings = parse(JAAS + "=" + PLAIN + "user_a=\"\" user_b=x;");

        assertThat(settings.listener("PLAINTEXT").passwords()).containsOnlyKeys("b");
    }
}
