/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.Cookie;
import akka.http.javadsl.model.headers.HttpCookiePair;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.http.route.SignedText;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.security.Security;
import io.sluice.security.identity.Identity;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The cookie of a browser that has logged in. No node stores a session, so every node accepts the cookie. Browsers tie a cookie with the prefix {@code __Host-} to one host and
 * to HTTPS; the plain name is for loopback.
 *
 * <pre>
 *   {@link SignedText} of:  {@link Identity} | i64 session id
 * </pre>
 *
 * <p>Cookies do not distinguish ports (RFC 6265, section 8.5), so another cluster on the same host overwrites the common name. The cookie is therefore set a second time, under a
 * name of this cluster's own. The common name stays for programs that look for it.
 */
final class SessionCookie {
    private static final String PURPOSE = "http session";

    /** A session id is the time of its login, followed by this many bits of a counter. */
    private static final int COUNTER_BITS = 20;

    private final Security security;
    private final Supplier<MetadataImage> metadata;
    private final Proxies proxies;
    private final InstantSource clock;
    private final long lifetimeMs;
    private final AtomicLong logins = new AtomicLong();

    SessionCookie(
            Security security,
            Supplier<MetadataImage> metadata,
            Proxies proxies,
            InstantSource clock,
            long lifetimeMs) {
        this.security = security;
        this.metadata = metadata;
        this.proxies = proxies;
        this.clock = clock;
        this.lifetimeMs = lifetimeMs;
    }

    List<HttpHeader> set(HttpRequest request, Identity identity) {
        long nowMs = clock.millis();
        ByteWriter out = new ByteWriter();
        identity.withExpiry(nowMs + Math.min(lifetimeMs, Identity.NEVER - nowMs))
                .write(out);
        out.i64((nowMs << COUNTER_BITS) + logins.getAndIncrement() % (1 << COUNTER_BITS));
        return headers(request, SignedText.write(out.toBytes(), data -> security.sign(PURPOSE, data)));
    }

    List<HttpHeader> remove(HttpRequest request) {
        return headers(request, "; Max-Age=0");
    }

    /** Empty if there is no valid cookie. An old cookie is no error, because the browser sends it beside other credentials. */
    Optional<Identity> read(HttpRequest request) {
        for (Cookie header : request.getHeaders(Cookie.class)) {
            List<String> names = names(request);
            for (HttpCookiePair cookie : header.getCookies()) {
                Optional<Identity> identity = names.contains(cookie.name()) ? verify(cookie.value()) : Optional.empty();
                if (identity.isPresent()) {
                    return identity;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Identity> verify(String value) {
        return SignedText.read(value, (data, signature) -> security.verify(PURPOSE, data, signature))
                .map(SessionCookie::identity)
                .filter(identity -> !security.isExpired(identity) && security.isCurrent(identity));
    }

    /** The cookie of an earlier release has no session id. Its expiry serves as one, and is lower than all real ones. */
    private static Identity identity(ByteBuffer data) {
        ByteReader in = new ByteReader(data);
        Identity identity = Identity.read(in);
        return identity.withSession(in.hasRemaining() ? in.i64() : identity.expiresAtMs());
    }

    private List<HttpHeader> headers(HttpRequest request, String value) {
        String attributes = "; Path=/; HttpOnly; SameSite=Strict" + (proxies.isEncrypted(request) ? "; Secure" : "");
        return names(request).stream()
                .<HttpHeader>map(name -> RawHeader.create("Set-Cookie", name + "=" + value + attributes))
                .toList();
    }

    private List<String> names(HttpRequest request) {
        String common = proxies.isEncrypted(request) ? "__Host-sluice" : "sluice";
        return List.of(
                common,
                common + "-"
                        + Integer.toHexString(Objects.hashCode(metadata.get().clusterId())));
    }
}
