/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.security.Security;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import io.sluice.testing.node.OpenSecurity;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TicketsTest {
    private static final Identity ANN =
            Identity.of(Principal.user("ann")).withExpiry(99_000).withSession(7);
    private static final Session PEER = Session.anonymous(InetAddress.getLoopbackAddress(), "http");

    private final AtomicLong nowMs = new AtomicLong(1_000);
    private final Security security = OpenSecurity.create();
    private final Tickets tickets = tickets(security);

    private Tickets tickets(Security signer) {
        return new Tickets(signer, 2, Duration.ofSeconds(10), () -> Instant.ofEpochMilli(nowMs.get()));
    }

    private void assertInvalid(String ticket) {
        assertThatThrownBy(() -> tickets.redeem(ticket, PEER)).hasMessageStartingWith("The ticket is invalid");
    }

    @Test
    void aTicketOfAnotherNodeIsValidOnce() {
        String ticket = tickets(security).issue(ANN);

        assertThat(tickets.redeem(ticket, PEER)).isEqualTo(ANN);

        assertInvalid(ticket);
        assertThat(ticket).as("fits into a subprotocol").matches("[A-Za-z0-9_-]+");
    }

    @Test
    void foreignAndAlteredTicketsAreInvalid() {
        byte[] ticket = Base64.getUrlDecoder().decode(tickets.issue(ANN));
        for (int i = 0; i < ticket.length; i++) {
            byte[] altered = ticket.clone();
            altered[i] ^= 1;
            assertInvalid(Base64.getUrlEncoder().encodeToString(altered));
        }
        assertInvalid(tickets(OpenSecurity.create()).issue(ANN));
        assertInvalid("made up");
        assertInvalid("");
    }

    @Test
    void aTicketExpires() {
        String early = tickets.issue(ANN);
        nowMs.addAndGet(9_999);
        String late = tickets.issue(ANN);

        nowMs.addAndGet(1);

        assertInvalid(early);
        assertThat(tickets.redeem(late, PEER)).isEqualTo(ANN);
    }

    @Test
    void theLimitAppliesToEachPrincipalUntilItsTicketsExpire() {
        tickets.redeem(tickets.issue(ANN), PEER);
        tickets.redeem(tickets.issue(ANN), PEER);

        assertThatThrownBy(() -> tickets.redeem(tickets.issue(ANN), PEER))
                .hasMessageContaining("sluice.http.tickets.max");

        assertThat(tickets.redeem(tickets.issue(Identity.ANONYMOUS), PEER)).isEqualTo(Identity.ANONYMOUS);
        nowMs.addAndGet(10_000);
        assertThat(tickets.redeem(tickets.issue(ANN), PEER)).isEqualTo(ANN);
    }

    @Test
    void aTicketStaysUsedWhenAnOlderOneOfItsUserExpires() {
        tickets.redeem(tickets.issue(ANN), PEER);
        nowMs.addAndGet(5_000);
        String younger = tickets.issue(ANN);
        tickets.redeem(younger, PEER);

        nowMs.addAndGet(5_000);

        assertInvalid(younger);
    }
}
