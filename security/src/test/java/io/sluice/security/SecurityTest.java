/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security;

import static io.sluice.security.TestSecurity.result;
import static io.sluice.security.TestSecurity.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.security.identity.Identity;
import io.sluice.security.login.Login;
import io.sluice.security.login.SaslExchange.Done;
import io.sluice.security.login.SaslExchange.Failed;
import io.sluice.security.user.ClusterSecret;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityTest {
    private final TestSecurity node = new TestSecurity(Map.of(
            "listener.name.sasl_plaintext.plain.sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required user_root=\"from-file\";"));
    private final Security security = node.security;

    @BeforeEach
    void addUser() {
        node.setPassword("alice", "pässword");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Login overHttp(String user, String password) {
        return result(security.checkPassword(user, Secret.of(password), TestSecurity.BROWSER));
    }

    @ParameterizedTest
    @CsvSource({"|alice|pässword, alice", "alice|alice|pässword, alice", "|root|from-file, root"})
    void plainAcceptsStoredAndConfiguredUsers(String message, String user) {
        Done done = (Done) send(node.exchange("PLAIN"), message.replace('|', '\0'));
        assertThat(done.identity().principal()).isEqualTo(Principal.user(user));
        assertThat(security.isDeleted(done.identity())).isFalse();
        assertThat(security.isCurrent(done.identity())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "|alice|from-file, wrong password",
        "|root|pässword, wrong password",
        "|nobody|pässword, unknown user",
        "root|alice|pässword, another user",
        "|alice|, malformed",
        "alice|pässword, malformed",
        "|alice|pässword|, malformed"
    })
    void onlyTheAuditLogTellsWhyPlainFailed(String message, String reason) {
        assertThat(send(node.exchange("PLAIN"), message.replace('|', '\0')))
                .isEqualTo(new Failed("Authentication failed: Invalid username or password"));
        assertThat(node.audit()).singleElement().asString().contains(reason).doesNotContain("pässword", "from-file");
        assertThat(node.meters
                        .counter("sluice.authentication.failed", "mechanism", "PLAIN")
                        .count())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "SCRAM-SHA-512", "GSSAPI"})
    void onlyEnabledMechanismsAreOffered(String mechanism) {
        assertThat(security.exchange(mechanism, TestSecurity.PEER)).isEmpty();
    }

    @Test
    void aChangedPasswordEndsCachedChecksAndAllLogins() {
        Identity identity = ((Login.Accepted) overHttp("alice", "pässword")).identity();
        node.setPassword("alice", "new");
        assertThat(overHttp("alice", "pässword")).isInstanceOf(Login.Refused.class);
        assertThat(overHttp("alice", "new")).isInstanceOf(Login.Accepted.class);
        assertThat(security.isCurrent(identity)).isFalse();
        assertThat(security.isOutdated(identity)).isTrue();
        assertThat(security.isDeleted(identity)).isFalse();
    }

    @Test
    void aDeletedUserLosesItsSessions() {
        Identity identity = ((Login.Accepted) overHttp("alice", "pässword")).identity();
        node.setUser("alice", List.of());
        assertThat(overHttp("alice", "pässword")).isInstanceOf(Login.Refused.class);
        assertThat(security.isCurrent(identity)).isFalse();
        assertThat(security.isDeleted(identity)).isTrue();
    }

    @Test
    void aRepeatedPasswordNeedsNoLoginThread() {
        Login first = overHttp("alice", "pässword");
        security.close();
        assertThat(overHttp("alice", "pässword")).isEqualTo(first);
        assertThat(overHttp("alice", "other")).isInstanceOf(Login.Unavailable.class);
    }

    @Test
    void aSignatureIsValidForOnePurposeUntilTheSecondRotation() {
        byte[] data = {1};
        ClusterSecret secret = ClusterSecret.create(Secret::random);
        node.setSecret(secret);
        byte[] signature = security.sign("cookie", data);
        ClusterSecret rotated = secret.rotated(Secret.random());
        node.setSecret(rotated);
        assertThat(security.verify("cookie", data, signature)).isTrue();
        assertThat(security.verify("ticket", data, signature)).isFalse();
        assertThat(security.verify("cooki", new byte[] {'e', 1}, signature)).isFalse();
        assertThat(rotated.rotated(Secret.random()).verify("cookie", data, signature))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"user_root=from-file, true", "user_root=changed, false", "user_other=from-file, false"})
    void aSessionOfAConfiguredUserSurvivesARestartOnlyWithItsPassword(String option, boolean current) {
        ClusterSecret secret = ClusterSecret.create(Secret::random);
        node.setSecret(secret);
        Identity identity = ((Login.Accepted) overHttp("root", "from-file")).identity();

        try (TestSecurity restarted = new TestSecurity(Map.of(
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required " + option + ";"))) {
            restarted.setSecret(secret);

            assertThat(restarted.security.isCurrent(identity)).isEqualTo(current);
        }
    }
}
