/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import io.sluice.security.identity.Identity;
import io.sluice.settings.TokenSettings;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * Checks signed JSON Web Tokens against the keys of their issuer (KIP-768). The messages of jose4j quote the token, so they
 * are never passed on. Thread-safe.
 */
public final class TokenValidator {
    private static final int TOKEN_LENGTH_MAX = 65_536;
    private static final List<String> ALGORITHMS =
            List.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA");
    private static final Login REFUSED = new Login.Refused("Invalid token");
    private static final Login UNKNOWN_KEY = new Login.Refused("the token's key is not in the JWKS");
    private static final Login WRONG_SIGNATURE = new Login.Refused("wrong signature");
    private static final Login OLD_KEYS =
            new Login.Unavailable("The token may have a key that is not loaded yet. Retry later.");
    private static final Login NO_KEYS =
            new Login.Unavailable("The keys of the token issuer could not be loaded. Retry later.");

    private final TokenSettings settings;
    private final Jwks jwks;
    private final LoginQueue queue;
    private final InstantSource clock;

    TokenValidator(TokenSettings settings, Jwks jwks, LoginQueue queue, InstantSource clock) {
        this.settings = settings;
        this.jwks = jwks;
        this.queue = queue;
        this.clock = clock;
    }

    public CompletionStage<Login> check(Secret token, InetAddress address, LoginAudit audit) {
        Supplier<CompletionStage<Login>> attempt = () -> queue.submit(address, () -> validate(token.text()));
        return attempt.get()
                .thenCompose(login -> lacksKey(login) || login.equals(NO_KEYS)
                        ? jwks.reload()
                                .thenCompose(reloaded -> attempt.get()
                                        .thenApply(again -> reloaded ? again : withoutReload(again, token, audit)))
                        : CompletableFuture.completedFuture(login))
                .thenApply(login -> {
                    if (login instanceof Login.Refused refused) {
                        audit.failed(null, refused.message());
                        return REFUSED;
                    }
                    return login;
                });
    }

    /** A new key may have the id of the old one, or none, so a wrong signature counts too. */
    private static boolean lacksKey(Login login) {
        return login.equals(UNKNOWN_KEY) || login.equals(WRONG_SIGNATURE);
    }

    /** Clients give up after a refusal, so a token whose key may be newer than the last reload must not get one. */
    private Login withoutReload(Login login, Secret token, LoginAudit audit) {
        if (lacksKey(login) && login instanceof Login.Refused refused && isNew(token.text())) {
            audit.failed(null, refused.message());
            return OLD_KEYS;
        }
        return login;
    }

    private boolean isNew(String token) {
        try {
            NumericDate issued = new JwtConsumerBuilder()
                    .setSkipAllValidators()
                    .setSkipSignatureVerification()
                    .build()
                    .processToClaims(token)
                    .getIssuedAt();
            return Math.abs(clock.millis() - issued.getValueInMillis())
                    <= settings.backoffMaxMs() + TimeUnit.SECONDS.toMillis(settings.clockSkewSeconds());
        } catch (InvalidJwtException | MalformedClaimException | RuntimeException | StackOverflowError malformed) {
            return false;
        }
    }

    /** A refusal contains the reason for the audit log. */
    private Login validate(String token) {
        if (token.length() > TOKEN_LENGTH_MAX) {
            return new Login.Refused("the token is longer than " + TOKEN_LENGTH_MAX + " characters");
        }
        try {
            JsonWebSignature signature = new JsonWebSignature();
            signature.setCompactSerialization(token);
            if (!ALGORITHMS.contains(String.valueOf(signature.getAlgorithmHeaderValue()))) {
                return new Login.Refused("the token's algorithm is not allowed");
            }
            if (!isAllowedType(signature.getHeader("typ"))) {
                return new Login.Refused("the token's type is not allowed");
            }
            Optional<List<JsonWebKey>> keys = jwks.keys();
            return keys.isEmpty() ? NO_KEYS : identify(consumer(keys.get()).processToClaims(token));
        } catch (InvalidJwtException invalid) {
            if (invalid.getCause() instanceof UnresolvableKeyException) {
                return UNKNOWN_KEY;
            }
            return invalid.hasErrorCode(ErrorCodes.SIGNATURE_INVALID)
                    ? WRONG_SIGNATURE
                    : new Login.Refused(reason(invalid));
        } catch (JoseException | MalformedClaimException | RuntimeException | StackOverflowError malformed) {
            // jose4j prints deeply nested JSON recursively when it describes an error.
            return new Login.Refused("malformed token");
        }
    }

    /** A type that ends in {@code +jwt} names the purpose of a token (RFC 8725), and only one is for access. */
    private boolean isAllowedType(String header) {
        String type = shortType(header == null ? "" : header);
        return settings.types().isEmpty()
                ? !type.endsWith("+jwt") || type.equals("at+jwt")
                : settings.types().stream().map(TokenValidator::shortType).anyMatch(type::equals);
    }

    private static String shortType(String type) {
        return type.toLowerCase(Locale.ROOT).replaceFirst("^application/", "");
    }

    private JwtConsumer consumer(List<JsonWebKey> keys) {
        JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(keys);
        resolver.setDisambiguateWithVerifySignature(true);
        JwtConsumerBuilder builder = new JwtConsumerBuilder()
                .setVerificationKeyResolver(resolver)
                .setJwsAlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS.toArray(String[]::new))
                .setEvaluationTime(NumericDate.fromMilliseconds(clock.millis()))
                .setAllowedClockSkewInSeconds(settings.clockSkewSeconds())
                .setRequireExpirationTime()
                .setRequireIssuedAt()
                .setIssuedAtRestrictions(0, Integer.MAX_VALUE);
        if (settings.issuer() != null) {
            builder.setExpectedIssuer(settings.issuer());
        }
        if (settings.audiences().isEmpty()) {
            builder.setSkipDefaultAudienceValidation();
        } else {
            builder.setExpectedAudience(settings.audiences().toArray(String[]::new));
        }
        return builder.build();
    }

    private Login identify(JwtClaims claims) throws MalformedClaimException {
        for (var required : settings.claims().entrySet()) {
            Object claim = claims.getClaimValue(required.getKey());
            Stream<?> values = claim instanceof List<?> list ? list.stream() : Stream.ofNullable(claim);
            if (values.map(String::valueOf).noneMatch(required.getValue()::contains)) {
                return new Login.Refused("wrong or missing claim " + required.getKey());
            }
        }
        String user = claims.getStringClaimValue(settings.subjectClaim());
        if (user == null || user.isBlank()) {
            return new Login.Refused("the token has no claim " + settings.subjectClaim());
        }
        long expiresAtMs = claims.getExpirationTime().getValueInMillis();
        if (expiresAtMs <= clock.millis()) {
            // Only the clock skew makes this token valid. Its session must not end before it begins.
            expiresAtMs += TimeUnit.SECONDS.toMillis(settings.clockSkewSeconds());
        }
        return new Login.Accepted(Identity.of(Principal.user(user)).withExpiry(expiresAtMs));
    }

    private static String reason(InvalidJwtException invalid) {
        return invalid.getErrorDetails().stream()
                .map(error -> switch (error.getErrorCode()) {
                    case ErrorCodes.EXPIRED -> "the token has expired";
                    case ErrorCodes.NOT_YET_VALID, ErrorCodes.ISSUED_AT_INVALID_FUTURE -> "the token is not valid yet";
                    case ErrorCodes.EXPIRATION_MISSING -> "the token has no claim exp";
                    case ErrorCodes.ISSUED_AT_MISSING -> "the token has no claim iat";
                    case ErrorCodes.AUDIENCE_MISSING, ErrorCodes.AUDIENCE_INVALID -> "wrong audience";
                    case ErrorCodes.ISSUER_MISSING, ErrorCodes.ISSUER_INVALID -> "wrong issuer";
                    default -> "malformed token";
                })
                .collect(Collectors.joining(", "));
    }
}
