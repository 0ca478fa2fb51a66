/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How a listener checks OAuth tokens: {@code sasl.oauthbearer.*}.
 *
 * @param issuer null if any issuer is accepted
 * @param audiences empty if any audience is accepted
 * @param claims for each claim that a token needs, the values of which it must have one
 * @param types empty if the header {@code typ} is optional
 */
public record TokenSettings(
        URI jwks,
        long refreshMs,
        long backoffMs,
        long backoffMaxMs,
        int clockSkewSeconds,
        String issuer,
        List<String> audiences,
        String subjectClaim,
        Map<String, List<String>> claims,
        List<String> types) {
    static final String URL = "sasl.oauthbearer.jwks.endpoint.url";

    private static final String ISSUER = "sasl.oauthbearer.expected.issuer";
    private static final String AUDIENCE = "sasl.oauthbearer.expected.audience";
    private static final String CLAIMS = "sluice.authentication.token.claims";

    static Optional<TokenSettings> of(ListenerSettings listener) {
        if (listener.string(URL) == null) {
            return Optional.empty();
        }
        URI jwks = parse(listener.string(URL))
                .filter(TokenSettings::isSafe)
                .orElseThrow(
                        () -> new InvalidConfigException(
                                listener.keyOf(URL)
                                        + ": must be an https: URL without a password, a file: URL with an absolute path, or an http: URL of a loopback address"));
        require(listener, ISSUER, "sasl.oauthbearer.allow.unverified.issuer");
        Map<String, List<String>> claims = claims(listener);
        // Access tokens of Amazon Cognito name their application only in this claim.
        if (!claims.containsKey("client_id")) {
            require(listener, AUDIENCE, "sasl.oauthbearer.allow.unverified.audience");
        }
        return Optional.of(new TokenSettings(
                jwks,
                listener.longValue("sasl.oauthbearer.jwks.endpoint.refresh.ms"),
                listener.longValue("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms"),
                listener.longValue("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms"),
                listener.intValue("sasl.oauthbearer.clock.skew.seconds"),
                listener.string(ISSUER),
                listener.list(AUDIENCE),
                listener.string("sasl.oauthbearer.sub.claim.name"),
                claims,
                listener.list("sluice.authentication.token.types")));
    }

    private static Map<String, List<String>> claims(ListenerSettings listener) {
        List<String[]> pairs = listener.list(CLAIMS).stream()
                .map(pair -> pair.split("\\s*=\\s*", 2))
                .toList();
        if (pairs.stream().anyMatch(pair -> pair.length < 2 || pair[0].isEmpty() || pair[1].isEmpty())) {
            throw new InvalidConfigException(CLAIMS + ": each entry must be NAME=VALUE, such as token_use=access");
        }
        return pairs.stream()
                .collect(Collectors.groupingBy(
                        pair -> pair[0], Collectors.mapping(pair -> pair[1], Collectors.toList())));
    }

    private static void require(ListenerSettings listener, String key, String waiver) {
        if (listener.list(key).isEmpty() && !listener.booleanValue(waiver)) {
            throw new InvalidConfigException(listener.keyOf(URL) + ": needs " + key
                    + ", or tokens for other services would be accepted; to allow that, set " + waiver + "=true");
        }
    }

    private static Optional<URI> parse(String url) {
        try {
            return Optional.of(new URI(url));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    private static boolean isSafe(URI url) {
        boolean remote = url.getHost() != null && url.getUserInfo() == null;
        return switch (String.valueOf(url.getScheme())) {
            case "https" -> remote;
            case "http" -> remote && Listener.isLoopback(url.getHost());
            case "file" -> !url.isOpaque() && url.getAuthority() == null;
            default -> false;
        };
    }
}
