/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.proxy;

import io.sluice.http.auth.RequestSource;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Listener;
import java.util.Optional;

/**
 * Why a request may not use connectors, whatever its ACLs say: a connector runs code on the node. The routes of Connect
 * and those of SQL both lead to connectors.
 */
public final class ConnectorGuard {
    private ConnectorGuard() {}

    /** Against any use. */
    public static Optional<String> foreignPage(Exchange exchange) {
        return RequestSource.isForeignPage(exchange)
                ? Optional.of("A page of another origin may not use connectors.")
                : Optional.empty();
    }

    /**
     * Against a change.
     *
     * @param otherHost that of a second port which serves the route
     */
    public static Optional<String> openPort(Caller caller, BrokerSettings settings, Optional<String> otherHost) {
        boolean isLocal = RequestSource.isLocal(caller, settings)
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
