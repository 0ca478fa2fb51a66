/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.security.user.ScramAccount;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.ScramMechanism;
import io.sluice.settings.value.Secret;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SASL SCRAM (RFC 5802). As in Kafka, there is no channel binding and no SASLprep. An unknown user receives a mock salt
 * and fails at the proof, just like a wrong password.
 *
 * <pre>
 *   client   n,[a=authzid],n=user,r=clientNonce[,extensions]
 *   server   r=clientNonce serverNonce,s=salt,i=iterations
 *   client   c=base64(header of the first message),r=clientNonce serverNonce[,extensions],p=proof
 *   server   v=signature
 * </pre>
 */
public final class ScramExchange implements SaslExchange {
    /** The first message is kept until the second one arrives, and both are hashed on the caller's thread. */
    private static final int MESSAGE_BYTES_MAX = 8192;

    private static final Pattern FIRST = Pattern.compile(
            "(?<header>[ny],(?:a=(?<authzid>[^,]++))?,)(?<bare>n=(?<user>[^,\0]++),r=(?<nonce>[!-+\\--~]++)(?<extensions>,.*|))");
    private static final Pattern FINAL =
            Pattern.compile("(?<signed>c=(?<binding>[^,]++),r=(?<nonce>[^,]++).*),p=(?<proof>[^,]++)");

    private final ScramMechanism mechanism;
    private final Function<String, ScramAccount> accounts;
    private final String serverNonce;
    private final LoginAudit audit;

    private Matcher first;
    private String user;
    private String challenge;

    public ScramExchange(
            ScramMechanism mechanism, Function<String, ScramAccount> accounts, String serverNonce, LoginAudit audit) {
        this.mechanism = mechanism;
        this.accounts = accounts;
        this.serverNonce = serverNonce;
        this.audit = audit;
    }

    @Override
    public CompletionStage<Step> next(byte[] token) {
        if (token.length > MESSAGE_BYTES_MAX) {
            return CompletableFuture.completedFuture(
                    fail("the message is longer than " + MESSAGE_BYTES_MAX + " bytes"));
        }
        Optional<Step> step = first == null
                ? SaslText.match(FIRST, token).map(this::challenge)
                : SaslText.match(FINAL, token).map(this::verify);
        return CompletableFuture.completedFuture(step.orElseGet(() -> fail(SaslText.MALFORMED)));
    }

    private Step challenge(Matcher message) {
        user = SaslText.name(message.group("user")).orElse(null);
        if (user == null) {
            return fail("the user name is not escaped correctly");
        } else if (!SaslText.isSameUser(message.group("authzid"), user)) {
            return fail(SaslText.OTHER_USER);
        } else if (message.group("extensions").contains(",tokenauth=true")) {
            return fail("delegation tokens are not supported");
        }
        first = message;
        ScramCredential credential = accounts.apply(user).credential();
        challenge = "r=" + message.group("nonce") + serverNonce + ",s="
                + base64(credential.salt().bytes()) + ",i=" + credential.iterations();
        return new Challenge(challenge.getBytes(UTF_8));
    }

    private Step verify(Matcher message) {
        if (!isOwnNonce(message.group("nonce"))
                || !message.group("binding").equals(base64(first.group("header").getBytes(UTF_8)))) {
            return fail("the final message does not match the first one");
        }
        // The password may have changed since the challenge.
        ScramAccount account = accounts.apply(user);
        ScramCredential credential = account.credential();
        String conversation = first.group("bare") + "," + challenge + "," + message.group("signed");
        if (!proves(message.group("proof"), credential, conversation)) {
            return fail(account.exists() ? "wrong password" : "unknown user for this mechanism");
        }
        String signature = "v=" + base64(mechanism.hmac(credential.serverKey(), conversation));
        return account.identity()
                .get()
                .<Step>map(identity -> new Done(signature.getBytes(UTF_8), identity))
                .orElseGet(this::deleted);
    }

    /** The client has proven its password, so it may learn the reason. */
    private Step deleted() {
        audit.failed(user, "the user has been deleted");
        return new Failed("Authentication failed: the user of this connector has been deleted");
    }

    /** librdkafka before 2.6.1 sends its own nonce twice. Both forms are compared in full. */
    private boolean isOwnNonce(String nonce) {
        String clientNonce = first.group("nonce");
        return nonce.equals(clientNonce + serverNonce) || nonce.equals(clientNonce + clientNonce + serverNonce);
    }

    private boolean proves(String encodedProof, ScramCredential credential, String conversation) {
        byte[] proof;
        try {
            proof = Base64.getDecoder().decode(encodedProof);
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
        if (proof.length != mechanism.keyBytes() || !base64(proof).equals(encodedProof)) {
            return false;
        }
        byte[] clientKey = mechanism.hmac(credential.storedKey(), conversation);
        for (int i = 0; i < clientKey.length; i++) {
            clientKey[i] ^= proof[i];
        }
        return credential.storedKey().matches(Secret.of(mechanism.hash(clientKey)));
    }

    private Step fail(String reason) {
        audit.failed(user, reason);
        return SaslText.invalidCredentials(mechanism.saslName());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
