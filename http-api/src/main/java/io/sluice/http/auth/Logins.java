/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.http.forward.ForwardProofs;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.grant.Subjects;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Words;
import io.sluice.node.Node;
import io.sluice.security.Security;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.login.Login;
import io.sluice.settings.SecuritySettings;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Authenticates requests. A request from another node carries a proof. Any other may have a password or token, a ticket, a cookie and a client certificate; all that it has must
 * name the same principal. The token of a derived login is always accepted, even if the node asks for no login.
 *
 * <p>A request with a grant has only that grant, whatever else it carries, and also if the node asks for no login.
 *
 * <p>A browser adds cookies and certificates to requests from any page. They count only for pages that the node knows, which prevents cross-site request forgery.
 */
public final class Logins implements Authenticator {
    private static final String DEFAULT_CLIENT_ID = "http";
    private static final Set<String> OWN_SITE = Set.of("same-origin", "none");
    private static final String BASIC = "Basic realm=\"sluice\", charset=\"UTF-8\"";
    private static final String BEARER = "Bearer realm=\"sluice\"";
    private static final String INVALID_TOKEN = BEARER + ", error=\"invalid_token\"";

    private final Node node;
    private final Security security;
    private final Set<LoginMethod> methods;
    private final OriginRule origins;
    private final Proxies proxies;
    private final Tickets tickets;
    private final SessionCookie cookie;
    private final ForwardProofs proofs;
    private final ForwardProofs grantProofs;
    private final GrantLogins grants;

    public Logins(
            Node node, OriginRule origins, Proxies proxies, Tickets tickets, Subjects subjects, InstantSource clock) {
        this.node = node;
        this.security = node.security();
        this.methods = LoginMethod.enabled(node.settings());
        this.origins = origins;
        this.proxies = proxies;
        this.tickets = tickets;
        this.cookie = new SessionCookie(
                security, node::metadata, proxies, clock, node.settings().longValue("sluice.http.session.lifetime.ms"));
        this.proofs = new ForwardProofs(node.id(), node::linkKeys);
        this.grantProofs = ForwardProofs.ofGrants(node.id(), node::linkKeys);
        this.grants = new GrantLogins(node, subjects, isRequired());
        if (methods.contains(LoginMethod.BEARER)) {
            // This starts loading the issuer's keys, so that the first login does not wait for them.
            security.checksTokens(SecuritySettings.HTTP);
        }
    }

    @Override
    public CompletionStage<Caller> authenticate(Endpoint endpoint, Exchange exchange) {
        Session peer = peer(exchange);
        Optional<String> grant = GrantLogins.find(exchange);
        if (grant.isPresent() || isRequired() || security.settings().authorizes()) {
            requireMetadata();
        }
        if (grant.isPresent()) {
            Session holder = forwarded(grantProofs, endpoint, exchange, peer).orElse(peer);
            return grants.logIn(grant.get(), holder, endpoint.name(), proxies.isProxied(exchange.request()));
        }
        Optional<Session> proven = forwarded(proofs, endpoint, exchange, peer).or(() -> derived(exchange, peer));
        if (proven.isPresent()) {
            return CompletableFuture.completedFuture(caller(endpoint, exchange, proven.get()));
        }
        List<Identity> shown = new ArrayList<>();
        if (endpoint.query().contains(Tickets.PARAMETER)) {
            Tickets.find(exchange).ifPresent(ticket -> shown.add(tickets.redeem(ticket, peer)));
        }
        if (!isRequired()) {
            return CompletableFuture.completedFuture(caller(endpoint, exchange, peer));
        }
        // A node that asks for no login issues tickets to everybody.
        shown.removeIf(identity -> identity.principal().isAnonymous());
        return exchange.header("Authorization")
                .map(header -> Credentials.parse(header)
                        .orElseThrow(() ->
                                unauthorized("The header Authorization must be valid Basic or Bearer credentials.")))
                .map(credentials -> check(exchange, credentials).thenAccept(shown::add))
                .orElseGet(() -> CompletableFuture.completedFuture(null))
                .thenApply(checked -> caller(
                        endpoint,
                        exchange,
                        new Session(choose(endpoint, exchange, shown), peer.address(), peer.listener())));
    }

    /** Whether clients must log in. */
    boolean isRequired() {
        return !methods.isEmpty();
    }

    SessionCookie cookie() {
        return cookie;
    }

    private Session peer(Exchange exchange) {
        return Session.anonymous(proxies.client(exchange.request()), SecuritySettings.HTTP);
    }

    /** Without its users and ACLs, the node would refuse or allow the wrong requests. */
    private void requireMetadata() {
        if (!node.isReady()) {
            throw Problem.of(ProblemKind.NOT_READY, "The node can't check logins and rights yet; see /health/ready.")
                    .asException();
        }
    }

    private Optional<Session> forwarded(ForwardProofs expected, Endpoint endpoint, Exchange exchange, Session peer) {
        try {
            return exchange.header(OtherNodes.HEADER).map(header -> expected.verify(header, exchange.request(), peer));
        } catch (ProblemException invalid) {
            security.audit().refused(peer, endpoint.name(), invalid.problem().detail());
            throw invalid;
        }
    }

    private Optional<Session> derived(Exchange exchange, Session peer) {
        return exchange.header("Authorization")
                .flatMap(Credentials::parse)
                .filter(credentials -> credentials.method() == LoginMethod.BEARER)
                .map(Credentials::secret)
                .filter(security.derivedLogins()::isToken)
                .map(token -> security.checkDerivedToken(token, peer)
                        .orElseThrow(() -> unauthorized("The token is invalid, or its user has been deleted.")))
                .map(identity -> new Session(identity, peer.address(), peer.listener()));
    }

    private Caller caller(Endpoint endpoint, Exchange exchange, Session session) {
        Access access = session.principal().isNode()
                ? new Access(session, Authorizer.DISABLED, security.audit())
                : security.access(session);
        Caller caller = new SessionCaller(
                node,
                tickets,
                access,
                endpoint.name(),
                exchange.header(OtherNodes.CLIENT_ID).orElse(DEFAULT_CLIENT_ID),
                proxies.isProxied(exchange.request()));
        caller.requireSession();
        return caller;
    }

    /** Checks a password or token. */
    CompletionStage<Identity> check(Exchange exchange, Credentials credentials) {
        boolean password = credentials.method() == LoginMethod.BASIC;
        if (!methods.contains(credentials.method())) {
            throw unauthorized("This node does not accept " + (password ? "passwords" : "tokens") + " ("
                    + LoginMethod.SETTING + ").");
        }
        if (password) {
            requireConfidential(exchange);
        }
        requireMetadata();
        Session peer = peer(exchange);
        return (password
                        ? security.checkPassword(credentials.user(), credentials.secret(), peer)
                        : security.checkToken(credentials.secret(), peer))
                .thenApply(login -> {
                    if (login instanceof Login.Accepted accepted) {
                        return accepted.identity();
                    }
                    if (login instanceof Login.Unavailable busy) {
                        throw Problem.of(ProblemKind.BUSY, ErrorProblems.sentence(busy.message()))
                                .asException();
                    }
                    throw unauthorized(
                            password ? "Invalid user name or password." : "The token is invalid or has expired.");
                });
    }

    void requireConfidential(Exchange exchange) {
        if (!proxies.isConfidential(exchange.request())) {
            throw forbidden(
                    exchange,
                    "login",
                    "Logging in needs HTTPS: use https:// in sluice.http.listen, or add the proxy that ends TLS to sluice.http.proxies.");
        }
    }

    /** A foreign page must not log a browser in or out. */
    void requireOwnPage(Exchange exchange) {
        if (!acceptsCookie(exchange)) {
            throw foreignPage(exchange, "login");
        }
    }

    /** @param explicit the identities of the ticket and the header, which come first because their lifetime applies */
    private Identity choose(Endpoint endpoint, Exchange exchange, List<Identity> explicit) {
        Optional<Identity> ofCookie = cookie.read(exchange.request());
        Optional<Identity> ofCertificate = certificate(exchange);
        List<Identity> all = new ArrayList<>(explicit);
        ofCookie.filter(identity -> acceptsCookie(exchange)).ifPresent(all::add);
        ofCertificate.filter(identity -> isKnownPage(exchange)).ifPresent(all::add);
        if (all.isEmpty()) {
            throw ofCookie.isPresent() || ofCertificate.isPresent()
                    ? foreignPage(exchange, endpoint.name())
                    : unauthorized("This request needs a login.");
        }
        if (all.stream().map(Identity::principal).distinct().count() > 1) {
            throw Problem.of(ProblemKind.BAD_REQUEST, "The request has credentials of different users: send only one.")
                    .asException();
        }
        return all.get(0);
    }

    private Optional<Identity> certificate(Exchange exchange) {
        return exchange.request()
                .getAttribute(ClientCertificate.KEY)
                .filter(certificate -> methods.contains(LoginMethod.CERTIFICATE))
                .map(ClientCertificate::principal)
                .map(Identity::of);
    }

    private boolean acceptsCookie(Exchange exchange) {
        boolean onlyReads = exchange.request().method().isSafe()
                && exchange.header("Upgrade").isEmpty();
        return isKnownPage(exchange) && (onlyReads || isOwnSite(exchange));
    }

    /** Images and links send no {@code Origin}. Clients other than browsers send neither header. */
    private boolean isKnownPage(Exchange exchange) {
        return exchange.header("Origin")
                .map(origin ->
                        origins.knows(origin, exchange.header("Host").orElse(null)) && !isDowngrade(exchange, origin))
                .orElseGet(() -> isOwnSite(exchange));
    }

    /** Anybody on the network can forge a page without TLS, even one with the name of this node. */
    private boolean isDowngrade(Exchange exchange, String origin) {
        return origin.startsWith("http:") && proxies.isEncrypted(exchange.request());
    }

    private static boolean isOwnSite(Exchange exchange) {
        return exchange.header("Sec-Fetch-Site").map(OWN_SITE::contains).orElse(true);
    }

    private ProblemException foreignPage(Exchange exchange, String action) {
        return forbidden(
                exchange,
                action,
                OriginRule.missingPort(
                                exchange.header("Origin").orElse(null),
                                exchange.header("Host").orElse(null))
                        .orElse("A page of another origin may not use the browser's login: send a token or a ticket."
                                + " If the page is the console behind a proxy, the proxy must pass on the header Host,"
                                + " or sluice.websocket.origins must name the page's origin."));
    }

    private ProblemException forbidden(Exchange exchange, String action, String detail) {
        security.audit().refused(peer(exchange), action, detail);
        return Problem.of(ProblemKind.FORBIDDEN, detail).asException();
    }

    private ProblemException unauthorized(String detail) {
        return new Problem(
                        ProblemKind.UNAUTHORIZED,
                        detail,
                        Map.of("methods", methods.stream().map(Words::of).toList()))
                .asException();
    }

    @Override
    public HttpResponse finish(HttpRequest request, HttpResponse response) {
        if (!isRequired()) {
            return response;
        }
        HttpResponse uncached = replace(response, "Cache-Control", List.of("no-store"));
        return response.status().intValue() == ProblemKind.UNAUTHORIZED.status()
                ? replace(uncached, "WWW-Authenticate", challenges(request))
                : uncached;
    }

    /** RFC 7617 and RFC 6750, section 3. Some clients read only the first challenge, so it fits what they have sent. */
    private List<String> challenges(HttpRequest request) {
        boolean takesTokens = methods.contains(LoginMethod.BEARER);
        boolean refusedToken = takesTokens
                && request.getHeader("Authorization")
                        .flatMap(header -> Credentials.parse(header.value()))
                        .filter(credentials -> credentials.method() == LoginMethod.BEARER)
                        .isPresent();
        // A browser would show its own login window, and then send the password along with requests from any page.
        boolean offersBasic = methods.contains(LoginMethod.BASIC)
                && request.getHeader("Sec-Fetch-Mode").isEmpty()
                && request.getHeader("Origin").isEmpty()
                && proxies.isConfidential(request);
        if (refusedToken) {
            return offersBasic ? List.of(INVALID_TOKEN, BASIC) : List.of(INVALID_TOKEN);
        } else if (offersBasic) {
            return takesTokens ? List.of(BASIC, BEARER) : List.of(BASIC);
        }
        return List.of(BEARER);
    }

    private static HttpResponse replace(HttpResponse response, String header, List<String> values) {
        return response.removeHeader(header)
                .addHeaders(values.stream()
                        .<HttpHeader>map(value -> RawHeader.create(header, value))
                        .toList());
    }
}
