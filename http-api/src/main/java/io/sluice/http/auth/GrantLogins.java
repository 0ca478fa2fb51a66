/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import io.sluice.http.grant.GrantTokens;
import io.sluice.http.grant.Subjects;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Subject;
import io.sluice.node.Node;
import io.sluice.security.Security;
import io.sluice.security.access.Access;
import io.sluice.security.identity.Session;
import io.sluice.security.quota.QuotaType;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Authenticates the holders of grants. Thread-safe. */
final class GrantLogins {
    private static final String MECHANISM = "grant";

    private final Node node;
    private final Security security;
    private final GrantTokens tokens;
    private final Subjects subjects;
    private final boolean needsLogin;

    GrantLogins(Node node, Subjects subjects, boolean needsLogin) {
        this.node = node;
        this.security = node.security();
        this.tokens = new GrantTokens(node);
        this.subjects = subjects;
        this.needsLogin = needsLogin;
    }

    /** The grant that a request has in the place of a token or a ticket. */
    static Optional<String> find(Exchange exchange) {
        Optional<String> bearer = exchange.header("Authorization")
                .flatMap(Credentials::parse)
                .filter(credentials -> credentials.method() == LoginMethod.BEARER)
                .map(credentials -> credentials.secret().text());
        List<String> grants = Stream.concat(bearer.stream(), Tickets.offered(exchange))
                .filter(GrantTokens::isGrant)
                .distinct()
                .toList();
        if (grants.size() > 1) {
            throw Problem.of(ProblemKind.BAD_REQUEST, "The request has different grants: send only one.")
                    .asException();
        }
        return grants.stream().findFirst();
    }

    /** Fails with a {@link ProblemException} if the grant has ended, or if the node cannot tell. */
    CompletionStage<Caller> logIn(String token, Session peer, String route, boolean isProxied) {
        Holder holder = holder(token, peer, route, isProxied);
        return subjects.awaitContact().thenApply(_ -> {
            holder.requireSession();
            return holder;
        });
    }

    /** @throws ProblemException if the grant is invalid or is known to have ended */
    private Holder holder(String token, Session peer, String route, boolean isProxied) {
        GrantTokens.Claims claims = tokens.read(token)
                // A node that asks for no login issues grants to everybody.
                .filter(signed -> !needsLogin || !signed.issuer().principal().isAnonymous())
                .orElseThrow(() -> failed(peer, null, "The grant is invalid, or belongs to another cluster."));
        Holder holder = new Holder(claims, peer, route, isProxied);
        try {
            holder.requireValid();
        } catch (ProblemException ended) {
            throw failed(peer, claims.grant().subject(), ended.problem().detail());
        }
        return holder;
    }

    private ProblemException failed(Session peer, String subject, String detail) {
        security.audit().loginFailed(peer, MECHANISM, subject, detail);
        return unauthorized(detail);
    }

    private static ProblemException unauthorized(String detail) {
        return Problem.of(ProblemKind.UNAUTHORIZED, detail).asException();
    }

    /** ACLs see the address from which the grant was issued, or a grant would get around ACLs for hosts. */
    private final class Holder implements Caller {
        private final GrantTokens.Claims claims;
        private final Session peer;
        private final String route;
        private final boolean isProxied;
        private final Access access;
        private final Subject subject;

        Holder(GrantTokens.Claims claims, Session peer, String route, boolean isProxied) {
            this.claims = claims;
            this.peer = peer;
            this.route = route;
            this.isProxied = isProxied;
            this.access = security.access(claims.issuer());
            this.subject =
                    subjects.of(claims.issuer().principal(), claims.grant().subject());
        }

        @Override
        public Access access() {
            return access;
        }

        @Override
        public Optional<Grant> grant() {
            return Optional.of(claims.grant());
        }

        @Override
        public Optional<Subject> subject() {
            return Optional.of(subject);
        }

        @Override
        public InetAddress address() {
            return peer.address();
        }

        @Override
        public boolean isProxied() {
            return isProxied;
        }

        @Override
        public String action() {
            return route + " with a grant for " + claims.grant().subject();
        }

        @Override
        public boolean isExpired() {
            return security.isExpired(identity());
        }

        /** A socket that ends for lack of contact connects again, perhaps to another node. */
        @Override
        public boolean isRevoked() {
            return isKnownAsRevoked() || !subjects.isInContact();
        }

        private boolean isKnownAsRevoked() {
            return subject.isRevoked(claims.stamp()) || !security.isCurrent(identity());
        }

        @Override
        public void requireSession() {
            requireValid();
            subjects.requireContact();
        }

        void requireValid() {
            if (isExpired()) {
                throw unauthorized("The grant has expired: fetch a new one.");
            } else if (isKnownAsRevoked()) {
                throw unauthorized("The grant was revoked, or the login of its issuer has ended.");
            }
        }

        @Override
        public Caller renew(String ticket) {
            Caller next = holder(ticket, peer, route, isProxied);
            if (!next.identity().principal().equals(identity().principal())
                    || !next.grant().map(Grant::subject).equals(grant().map(Grant::subject))) {
                throw forbidden("The grant has another issuer or subject than this connection.");
            }
            return next;
        }

        @Override
        public void refused(String detail) {
            security.audit().refused(new Session(identity(), address(), peer.listener()), action(), detail);
        }

        @Override
        public int charge(QuotaType type, long amount) {
            return subject.charge(type, amount);
        }

        @Override
        public void requireQuota(QuotaType type) {
            subject.requireQuota(type);
        }

        @Override
        public Executor timed(Executor executor) {
            return SessionCaller.timed(node, this, executor);
        }
    }
}
