/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.config.Listener;
import io.sluice.cluster.config.PageOrigin;
import io.sluice.cluster.security.EngineResources;
import io.sluice.cluster.security.Security;
import io.sluice.cluster.security.acl.Operation;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Who may use the routes of Connect. They are stricter than others, because a connector runs code on the node. */
record ConnectRights(BrokerSettings settings, Security security) {
    static final Right FOR_ERRORS = Right.inHandler("DESCRIBE_CONFIGS to see errors");

    private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

    /** For a route that only reads. */
    Right toRead(Operation operation) {
        return after(this::requireOwnPage, Right.onCluster(operation));
    }

    /** For a route that changes something or runs a plugin's code. */
    Right toChange(Operation operation) {
        return after(this::requireClosedPort, toRead(operation));
    }

    /** For the requests of workers. It holds even without an authorizer. */
    Right ofEngine() {
        return new Right(true, "the login of a worker", exchange -> {
            if (!exchange.caller().identity().principal().equals(EngineResources.CONNECT.principal())) {
                throw refused(exchange, "This path is only for Sluice's own workers: put /connect before it.");
            }
        });
    }

    private static Right after(Consumer<Exchange> check, Right right) {
        return new Right(true, right.description(), check.andThen(right.check()));
    }

    /** The browser's own word comes first, because a proxy may change the header Host. */
    private void requireOwnPage(Exchange exchange) {
        boolean isOwn = exchange.header("Sec-Fetch-Site")
                .map(OWN_SITE::contains)
                .or(() -> exchange.header("Origin").map(origin -> isAt(origin, exchange.header("Host"))))
                .orElse(true);
        if (!isOwn) {
            throw refused(exchange, "A page of another origin may not use connectors.");
        }
    }

    private static boolean isAt(String origin, Optional<String> host) {
        return PageOrigin.parse(origin).flatMap(page -> host.map(page::isAt)).orElse(false);
    }

    private void requireClosedPort(Exchange exchange) {
        Caller caller = exchange.caller();
        boolean isLocal = !caller.isProxied()
                && settings.http().map(http -> Listener.isLoopback(http.host())).orElse(true);
        if (caller.identity().principal().isAnonymous()
                && !isLocal
                && !settings.security().isOpen("connect")) {
            throw refused(
                    exchange,
                    "A connector can read this node's files, and other machines reach this port without a login: secure"
                            + " the node with `sluice security init`, or add connect to sluice.security.open.");
        }
    }

    private ProblemException refused(Exchange exchange, String reason) {
        Caller caller = exchange.caller();
        security.audit().refused(caller.access().session(), caller.action(), reason);
        return Problem.of(ProblemKind.FORBIDDEN, reason).asException();
    }
}
