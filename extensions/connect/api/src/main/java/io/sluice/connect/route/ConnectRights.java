/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import io.sluice.engine.proxy.ConnectorGuard;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.security.Security;
import io.sluice.security.acl.Operation;
import io.sluice.security.engine.EngineResources;
import io.sluice.settings.BrokerSettings;
import java.util.Optional;
import java.util.function.Consumer;

/** Who may use the routes of Connect. They are stricter than others, because a connector runs code on the node. */
record ConnectRights(BrokerSettings settings, Security security) {
    static final Right FOR_ERRORS = Right.inHandler("DESCRIBE_CONFIGS to see errors");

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
        return new Right(true, false, "the login of a worker", exchange -> {
            if (!exchange.caller().identity().principal().equals(EngineResources.CONNECT.principal())) {
                throw refused(exchange, "This path is only for Sluice's own workers: put /connect before it.");
            }
        });
    }

    private static Right after(Consumer<Exchange> check, Right right) {
        return new Right(true, false, right.description(), check.andThen(right.check()));
    }

    private void requireOwnPage(Exchange exchange) {
        ConnectorGuard.foreignPage(exchange).ifPresent(reason -> {
            throw refused(exchange, reason);
        });
    }

    private void requireClosedPort(Exchange exchange) {
        ConnectorGuard.openPort(exchange.caller(), settings, Optional.empty()).ifPresent(reason -> {
            throw refused(exchange, reason);
        });
    }

    private ProblemException refused(Exchange exchange, String reason) {
        Caller caller = exchange.caller();
        security.audit().refused(caller.access().session(), caller.action(), reason);
        return Problem.of(ProblemKind.FORBIDDEN, reason).asException();
    }
}
