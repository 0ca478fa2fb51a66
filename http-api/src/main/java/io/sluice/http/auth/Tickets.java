/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import akka.http.javadsl.model.AttributeKeys;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.SignedText;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.security.Security;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Tickets carry a login to where a browser can set no header. They are signed with the cluster secret, so every node accepts them, but only once and only for seconds: a ticket in
 * the log of a proxy does little harm. Thread-safe.
 *
 * <pre>
 *   {@link SignedText} of:  uuid id | i64 expiry of the ticket | {@link Identity} | i64 session id
 * </pre>
 */
public final class Tickets {
    /** An endpoint accepts tickets if it declares this query parameter. */
    public static final String PARAMETER = "ticket";

    /** The prefix of a WebSocket subprotocol that carries a ticket. */
    public static final String SUBPROTOCOL = "sluice.ticket.";

    private static final String PURPOSE = "http ticket";

    private record Ticket(UUID id, long expiresAtMs, Identity identity) {}

    private final Security security;
    private final int max;
    private final Duration lifetime;
    private final InstantSource clock;
    private final Map<Principal, Set<UUID>> used = new HashMap<>();
    private final PriorityQueue<Ticket> byExpiry = new PriorityQueue<>(Comparator.comparingLong(Ticket::expiresAtMs));

    /** @param max how many used tickets of one principal are remembered ({@code sluice.http.tickets.max}) */
    public Tickets(Security security, int max, Duration lifetime, InstantSource clock) {
        this.security = security;
        this.max = max;
        this.lifetime = lifetime;
        this.clock = clock;
    }

    public Duration lifetime() {
        return lifetime;
    }

    public String issue(Identity identity) {
        ByteWriter out = new ByteWriter().uuid(UUID.randomUUID()).i64(clock.millis() + lifetime.toMillis());
        identity.write(out);
        out.i64(identity.sessionId());
        return SignedText.write(out.toBytes(), data -> security.sign(PURPOSE, data));
    }

    /** The ticket in the query or among the offered subprotocols. */
    public static Optional<String> find(Exchange exchange) {
        return offered(exchange).findFirst();
    }

    static Stream<String> offered(Exchange exchange) {
        return Stream.concat(
                exchange.query(PARAMETER).stream(),
                exchange.request().getAttribute(AttributeKeys.webSocketUpgrade).stream()
                        .flatMap(upgrade -> StreamSupport.stream(
                                upgrade.getRequestedProtocols().spliterator(), false))
                        .filter(protocol -> protocol.startsWith(SUBPROTOCOL))
                        .map(protocol -> protocol.substring(SUBPROTOCOL.length())));
    }

    /**
     * Uses up a ticket and returns its owner.
     *
     * @param peer for the audit log
     * @throws io.sluice.http.route.ProblemException if the ticket is invalid
     */
    public Identity redeem(String text, Session peer) {
        return SignedText.read(text, (data, signature) -> security.verify(PURPOSE, data, signature))
                .map(ByteReader::new)
                .map(in -> new Ticket(in.uuid(), in.i64(), Identity.read(in).withSession(in.i64())))
                .filter(this::use)
                .map(Ticket::identity)
                .orElseThrow(() -> {
                    security.audit().loginFailed(peer, PARAMETER, null, "invalid, used or expired ticket");
                    return Problem.of(
                                    ProblemKind.UNAUTHORIZED,
                                    "The ticket is invalid, was used before, or is older than " + lifetime.toMillis()
                                            + " ms (sluice.http.tickets.lifetime.ms).")
                            .asException();
                });
    }

    private synchronized boolean use(Ticket ticket) {
        long nowMs = clock.millis();
        while (!byExpiry.isEmpty() && byExpiry.peek().expiresAtMs() <= nowMs) {
            Ticket old = byExpiry.poll();
            used.computeIfPresent(
                    old.identity().principal(), (principal, ids) -> ids.remove(old.id()) && ids.isEmpty() ? null : ids);
        }
        if (ticket.expiresAtMs() <= nowMs) {
            return false;
        }
        Set<UUID> ids = used.computeIfAbsent(ticket.identity().principal(), principal -> new HashSet<>());
        if (ids.size() >= max && !ids.contains(ticket.id())) {
            throw Problem.of(
                            ProblemKind.BUSY,
                            "This user has just used " + max
                                    + " tickets, the most allowed (sluice.http.tickets.max): retry later.")
                    .asException();
        }
        return ids.add(ticket.id()) && byExpiry.add(ticket);
    }
}
