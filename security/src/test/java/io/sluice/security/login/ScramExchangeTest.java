/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static io.sluice.security.TestSecurity.challenge;
import static io.sluice.security.TestSecurity.result;
import static io.sluice.security.TestSecurity.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.security.login.SaslExchange.Done;
import io.sluice.security.login.SaslExchange.Failed;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.ScramMechanism;
import io.sluice.security.user.Users;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The conversation is the example of RFC 7677, section 3. */
class ScramExchangeTest {
    private static final ScramMechanism SHA = ScramMechanism.SHA_256;
    private static final String CLIENT_NONCE = "rOprNGfwEbeRWgbNEkqO";
    private static final String SERVER_NONCE = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String NONCE = CLIENT_NONCE + SERVER_NONCE;
    private static final String FIRST = "n,,n=user,r=" + CLIENT_NONCE;
    private static final String FINAL = "c=biws,r=" + NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";
    private static final Secret SALT = Secret.of(Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ=="));
    private static final Secret SALTED = SHA.saltedPassword(Secret.of("pencil"), SALT, 4096);
    private static final ScramCredential CREDENTIAL = ScramCredential.ofSaltedPassword(SHA, 4096, SALT, SALTED);
    private static final Failed REFUSED = new Failed(
            "Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-256");

    private Users users = Users.EMPTY.with(Map.of("user", List.of(CREDENTIAL), "ä,=2C", List.of(CREDENTIAL)));
    private ClusterSecret secret = ClusterSecret.create(Secret::random);

    private SaslExchange exchange() {
        return new ScramExchange(SHA, user -> users.forScram(user, SHA, secret), SERVER_NONCE, (user, reason) -> {});
    }

    /** A client that knows the password and signs whatever it sends. */
    private SaslExchange.Step logIn(String name, String binding, String nonce) {
        SaslExchange exchange = exchange();
        String bare = "n=" + name + ",r=" + CLIENT_NONCE;
        String signed = "c=" + binding + ",r=" + nonce;
        byte[] proof = SHA.hmac(CREDENTIAL.storedKey(), bare + "," + challenge(exchange, "n,," + bare) + "," + signed);
        byte[] clientKey = SHA.hmac(SALTED, "Client Key");
        for (int i = 0; i < proof.length; i++) {
            proof[i] ^= clientKey[i];
        }
        return send(exchange, signed + ",p=" + Base64.getEncoder().encodeToString(proof));
    }

    @Test
    void theServerSendsTheMessagesOfTheStandard() {
        SaslExchange exchange = exchange();
        assertThat(challenge(exchange, FIRST)).isEqualTo("r=" + NONCE + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
        Done done = (Done) send(exchange, FINAL);
        assertThat(done.bytes()).asString(UTF_8).isEqualTo("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
        assertThat(done.identity().principal()).isEqualTo(Principal.user("user"));
    }

    @Test
    void changingAnyBitOfTheFinalMessageIsRefused() {
        for (int bit = 0; bit < FINAL.length() * 8; bit++) {
            byte[] changed = FINAL.getBytes(UTF_8);
            changed[bit / 8] ^= (byte) (1 << (bit % 8));
            SaslExchange exchange = exchange();
            challenge(exchange, FIRST);
            assertThat(result(exchange.next(changed))).as("bit %d", bit).isEqualTo(REFUSED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x" + NONCE, NONCE + "x", CLIENT_NONCE, SERVER_NONCE})
    void anotherNonceIsRefusedEvenWithAValidProof(String nonce) {
        assertThat(logIn("user", "biws", nonce)).isEqualTo(REFUSED);
    }

    @Test
    void anotherChannelBindingIsRefusedEvenWithAValidProof() {
        assertThat(logIn("user", "eSws", NONCE)).isEqualTo(REFUSED);
    }

    @Test
    void theRepeatedNonceOfOldLibrdkafkaIsAccepted() {
        assertThat(logIn("user", "biws", CLIENT_NONCE + NONCE)).isInstanceOf(Done.class);
    }

    @Test
    void namesAreUnescapedOnce() {
        assertThat(((Done) logIn("ä=2C=3D2C", "biws", NONCE)).identity().principal())
                .isEqualTo(Principal.user("ä,=2C"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "n,a=admin,n=user,r=x",
                "p=tls-unique,,n=user,r=x",
                "n,,m=x,n=user,r=x",
                "n,,n=,r=x",
                "n,,n=a=b,r=x",
                "n,,n=user,r=",
                "n,,n=user,r=x,tokenauth=true"
            })
    void anInvalidFirstMessageIsRefused(String message) {
        assertThat(send(exchange(), message)).isEqualTo(REFUSED);
    }

    @Test
    void anOversizedMessageIsRefused() {
        assertThat(send(exchange(), FIRST + "x".repeat(10_000))).isEqualTo(REFUSED);
    }

    @Test
    void anUnknownUserFailsOnlyAtTheProof() {
        assertThat(logIn("nobody", "biws", NONCE)).isEqualTo(REFUSED);
    }

    @Test
    void anUnknownUserHasAStableSaltAndTheUsualIterations() {
        var usual = List.of(ScramCredential.ofSaltedPassword(SHA, 8192, SALT, SALTED));
        users = users.with(Map.of("a", usual, "b", usual, "c", usual));
        String before = challenge(exchange(), "n,,n=nobody,r=x");
        secret = secret.rotated(Secret.random()).rotated(Secret.random());
        assertThat(challenge(exchange(), "n,,n=nobody,r=x"))
                .isEqualTo(before)
                .endsWith(",i=8192")
                .isNotEqualTo(challenge(exchange(), "n,,n=other,r=x"));
    }

    @Test
    void aUserDeletedDuringTheExchangeIsRefused() {
        SaslExchange exchange = exchange();
        challenge(exchange, FIRST);
        users = Users.EMPTY;
        assertThat(send(exchange, FINAL)).isEqualTo(REFUSED);
    }
}
