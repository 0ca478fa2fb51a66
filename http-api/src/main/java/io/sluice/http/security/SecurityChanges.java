/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.security;

import akka.http.javadsl.model.HttpResponse;
import io.sluice.cluster.metadata.Controller;
import io.sluice.http.auth.RequestSource;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import java.util.List;

/** What all changes of users, ACLs and quotas have in common. */
record SecurityChanges(Node node) {
    private static final int NO_CONTENT = 204;

    /**
     * Whoever can create a user can log in at Kafka's port too. An HTTP port without a login, or a page from localhost,
     * must not open that.
     */
    Right right(Operation operation) {
        Right onCluster = Right.onCluster(operation);
        return new Right(true, false, onCluster.description(), onCluster.check().andThen(this::requireTrust));
    }

    private void requireTrust(Exchange exchange) {
        Caller caller = exchange.caller();
        if (RequestSource.isForeignPage(exchange)) {
            throw refused(caller, "A page of another origin may not change users, ACLs or quotas.");
        } else if (caller.identity().principal().isAnonymous() && !RequestSource.isLocal(caller, node.settings())) {
            throw refused(
                    caller,
                    "Other machines reach this port, so users, ACLs and quotas can be changed only after a login: secure the node with `sluice security init`.");
        }
    }

    private ProblemException refused(Caller caller, String reason) {
        node.security().audit().refused(caller.access().session(), caller.action(), reason);
        return Problem.of(ProblemKind.FORBIDDEN, reason).asException();
    }

    /** Writes the audit log, and answers. A change that has timed out may still take effect. */
    static HttpResponse done(Caller caller, Controller.Outcome outcome, List<?> changes) {
        ErrorCode error = outcome.error();
        if (error == ErrorCode.NONE || error == ErrorCode.REQUEST_TIMED_OUT) {
            changes.forEach(change -> caller.changed(change + (error == ErrorCode.NONE ? "" : " (not confirmed)")));
        }
        if (error == ErrorCode.NONE) {
            return Answers.nothing(NO_CONTENT);
        }
        Problem problem = ErrorProblems.of(error, outcome.message());
        throw (error == ErrorCode.UNSUPPORTED_VERSION ? Problem.of(ProblemKind.NO_SECURITY, problem.detail()) : problem)
                .asException();
    }
}
