/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.PathPrefix;
import io.sluice.settings.BrokerSettings;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxiesTest {
    private final Proxies proxies =
            new Proxies(BrokerSettings.parse(Map.of("sluice.http.proxies", "10.0.0.0/8,127.0.0.2")));

    private static HttpRequest request(String peer, String hops, String scheme) throws Exception {
        HttpRequest request = HttpRequest.GET("/")
                .addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(InetAddress.getAllByName(peer)[0]));
        return hops == null
                ? request
                : request.addHeaders(List.of(
                        RawHeader.create("X-Forwarded-For", hops), RawHeader.create("X-Forwarded-Proto", scheme)));
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, , , 127.0.0.1, true",
        "10.0.0.1, , , 10.0.0.1, false",
        "192.0.2.9, 127.0.0.1, https, 192.0.2.9, false",
        "10.0.0.1, 'junk, 192.0.2.1, 10.0.0.2', https, 192.0.2.1, true",
        "10.0.0.1, 192.0.2.1:4711, 'https, http', 192.0.2.1, false",
        "10.0.0.1, [2001:db8::1]:4711, https, 2001:db8::1, true",
        "10.0.0.1, 127.0.0.1, http, 127.0.0.1, false",
        "127.0.0.2, 192.0.2.1, http, 192.0.2.1, false"
    })
    void onlyTrustedProxiesAreBelieved(String peer, String hops, String scheme, String client, boolean confidential)
            throws Exception {
        HttpRequest request = request(peer, hops, scheme);

        assertThat(proxies.client(request)).isEqualTo(InetAddress.getAllByName(client)[0]);
        assertThat(proxies.isConfidential(request)).isEqualTo(confidential);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, /sluice, /sluice",
        "10.0.0.1, /a/b%20c/, /a/b%20c",
        "10.0.0.1, '/outer/, /inner', /outer/inner",
        "10.0.0.1, /, ''",
        "10.0.0.1, //other.example, ''",
        "10.0.0.1, /\\other.example, ''",
        "10.0.0.1, https://other.example, ''",
        "10.0.0.1, /a\"b, ''",
        "192.0.2.9, /sluice, ''"
    })
    void aPrefixCountsIfItIsAPathFromATrustedProxy(String peer, String header, String prefix) throws Exception {
        HttpRequest request = request(peer, null, null).addHeader(RawHeader.create("x-forwarded-prefix", header));

        assertThat(PathPrefix.of(proxies.resolve(request))).isEqualTo(prefix);
    }

    @Test
    void thePrefixOfAnotherNodeCountsOnlyAfterAuthentication() throws Exception {
        HttpRequest claimed = proxies.resolve(request("192.0.2.9", null, null)
                .addHeader(RawHeader.create(PathPrefix.HEADER, "/sluice"))
                .addHeader(RawHeader.create(OtherNodes.HEADER, "1")));
        Exchange authenticated = new Exchange(claimed, null, Map.of(), Map.of()).from(null);

        assertThat(PathPrefix.of(claimed)).isEmpty();
        assertThat(PathPrefix.of(authenticated.request())).isEqualTo("/sluice");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, a.example, https://a.example:8443, X-Forwarded-Port, 8443, true",
        "10.0.0.1, a.example, https://a.example, X-Forwarded-Port, 8443, true",
        "10.0.0.1, a.example, https://a.example:9000, X-Forwarded-Port, 8443, false",
        "10.0.0.1, a.example:8443, https://a.example:9000, X-Forwarded-Port, 9000, false",
        "10.0.0.1, a.example, https://b.example:8443, X-Forwarded-Port, 8443, false",
        "10.0.0.1, a.example, https://b.example:8443, X-Forwarded-Host, b.example:8443, false",
        "192.0.2.9, a.example, https://a.example:8443, X-Forwarded-Port, 8443, false"
    })
    void aTrustedProxyMayAddThePortButNotChangeTheName(
            String peer, String host, String origin, String header, String value, boolean own) throws Exception {
        HttpRequest request = request(peer, null, null)
                .addHeaders(List.of(
                        RawHeader.create("Host", host),
                        RawHeader.create("Origin", origin),
                        RawHeader.create(header, value)));

        String resolved =
                proxies.resolve(request).getHeader("Host").orElseThrow().value();

        assertThat(new OriginRule(List.of(), List::of).knows(origin, resolved)).isEqualTo(own);
    }

    @Test
    void aProxyThatDropsThePortIsNamedAsTheCause() {
        assertThat(OriginRule.missingPort("https://a.example:8443", "a.example").orElseThrow())
                .contains("pass on the port", "sluice.websocket.origins");
        assertThat(OriginRule.missingPort("https://b.example:8443", "a.example"))
                .isEmpty();
        assertThat(OriginRule.missingPort("http://a.example", "a.example")).isEmpty();
    }

    @Test
    void onlyForwardedRequestsCountAsProxied() throws Exception {
        assertThat(proxies.isProxied(request("10.0.0.1", "192.0.2.1", "https"))).isTrue();
        assertThat(proxies.isProxied(request("10.0.0.1", null, null))).isFalse();
        assertThat(proxies.isProxied(request("192.0.2.9", "192.0.2.1", "https")))
                .isFalse();
    }

    @Test
    void namesAreNotResolved() {
        assertThatThrownBy(() -> proxies.client(request("10.0.0.1", "localhost", "https")))
                .hasMessageContaining("must list IP addresses");
    }
}
