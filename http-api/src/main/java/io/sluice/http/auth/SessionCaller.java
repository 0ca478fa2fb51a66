/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import io.sluice.http.grant.GrantTokens;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.node.Node;
import io.sluice.security.access.Access;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.quota.QuotaType;
import io.sluice.settings.value.Principal;
import java.util.concurrent.Executor;

/** A caller whose session, rights and quotas are those of a node. */
record SessionCaller(Node node, Tickets tickets, Access access, String action, String clientId, boolean isProxied)
        implements Caller {
    @Override
    public boolean isExpired() {
        return node.security().isExpired(identity());
    }

    @Override
    public boolean isRevoked() {
        return !node.security().isCurrent(identity());
    }

    @Override
    public Caller renew(String ticket) {
        if (GrantTokens.isGrant(ticket)) {
            throw forbidden("A grant can only renew a connection that was opened with a grant.");
        }
        Session old = access.session();
        Identity renewed = tickets.redeem(ticket, old);
        if (!renewed.principal().equals(old.principal())) {
            node.security().audit().refused(old, action, "ticket of another principal");
            throw Problem.of(ProblemKind.FORBIDDEN, "The ticket belongs to another user than this connection.")
                    .asException();
        }
        Caller next = new SessionCaller(
                node,
                tickets,
                node.security().access(new Session(renewed, old.address(), old.listener())),
                action,
                clientId,
                isProxied);
        next.requireSession();
        return next;
    }

    @Override
    public void refused(String detail) {
        node.security().audit().refused(access.session(), action, detail);
    }

    @Override
    public int charge(QuotaType type, long amount) {
        Principal principal = identity().principal();
        return principal.isNode() ? 0 : node.quotas().record(type, principal.quotaUser(), clientId, amount);
    }

    @Override
    public Executor timed(Executor executor) {
        return timed(node, this, executor);
    }

    static Executor timed(Node node, Caller caller, Executor executor) {
        if (!node.quotas().limits(QuotaType.REQUEST)) {
            return executor;
        }
        return task -> executor.execute(() -> {
            long start = System.nanoTime();
            task.run();
            caller.charge(QuotaType.REQUEST, System.nanoTime() - start);
        });
    }
}
