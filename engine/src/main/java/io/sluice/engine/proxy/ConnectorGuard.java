/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.proxy;

import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.config.Listener;
import io.sluice.cluster.config.PageOrigin;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import java.util.Optional;
import java.util.Set;

/**
 * Why a request may not use connectors, whatever its ACLs say: a connector runs code on the node. The routes of Connect
 * and those of SQL both lead to connectors.
 */
public final class ConnectorGuard {
    private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

    private ConnectorGuard() {}

    /** Against any use. The browser's own word comes first, because a proxy may change the header Host. */
    public static Optional<String> foreignPage(Exchange exchange) {
        boolean isOwn = exchange.header("Sec-Fetch-Site")
                .map(OWN_SITE::contains)
                .or(() -> exchange.header("Origin").map(origin -> isAt(origin, exchange.header("Host"))))
                .orElse(true);
        return isOwn ? Optional.empty() : Optional.of("A page of another origin may not use connectors.");
    }

    private static boolean isAt(String origin, Optional<String> host) {
        return PageOrigin.parse(origin).flatMap(page -> host.map(page::isAt)).orElse(false);
    }

    /**
     * Against a change.
     *
     * @param otherHost that of a second port which serves the route
     */
    public static Optional<String> openPort(Caller caller, BrokerSettings settings, Optional<String> otherHost) {
        boolean isLocal = !caller.isProxied()
                && settings.http().map(http -> Listener.isLoopback(http.host())).orElse(true)
                && otherHost.map(Listener::isLoopback).orElse(true);
        return caller.identity().principal().isAnonymous()
                        && !isLocal
                        && !settings.security().isOpen("connect")
                ? Optional.of(
                        "A connector can read this node's files, and other machines reach this port without a login: secure"
                                + " the node with `sluice security init`, or add connect to sluice.security.open.")
                : Optional.empty();
    }
}
