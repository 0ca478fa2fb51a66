/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Listener;
import io.sluice.settings.PageOrigin;
import java.util.Optional;
import java.util.Set;

/** Where a request comes from, for routes that ACLs alone do not protect enough. */
public final class RequestSource {
    private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

    private RequestSource() {}

    /** The browser's own word comes first, because a proxy may change the header Host. */
    public static boolean isForeignPage(Exchange exchange) {
        return !exchange.header("Sec-Fetch-Site")
                .map(OWN_SITE::contains)
                .or(() -> exchange.header("Origin").map(origin -> isAt(origin, exchange.header("Host"))))
                .orElse(true);
    }

    private static boolean isAt(String origin, Optional<String> host) {
        return PageOrigin.parse(origin).flatMap(page -> host.map(page::isAt)).orElse(false);
    }

    /** Whether the client must be on this machine. */
    public static boolean isLocal(Caller caller, BrokerSettings settings) {
        return !caller.isProxied()
                && settings.http().map(http -> Listener.isLoopback(http.host())).orElse(true);
    }
}
