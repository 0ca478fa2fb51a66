/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.audit;

import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/** Limits the audit lines of each client in each second, and reports how many were suppressed. Thread-safe. */
final class AuditLimit {
    static final int LINES_PER_SECOND = 10;

    /** Further clients in the same second share one allowance. */
    static final int CLIENTS_MAX = 1000;

    private static final Client OTHERS = new Client(null, null);

    /** Both fields are null for the clients beyond {@link #CLIENTS_MAX}. */
    record Client(Principal principal, InetAddress address) {}

    private final InstantSource clock;
    private final Executor inOneSecond;
    private final BiConsumer<Client, Long> suppressed;
    private final Map<Client, Long> lines = new HashMap<>();
    private long second;

    AuditLimit(InstantSource clock, Executor inOneSecond, BiConsumer<Client, Long> suppressed) {
        this.clock = clock;
        this.inOneSecond = inOneSecond;
        this.suppressed = suppressed;
    }

    synchronized boolean admits(Session session) {
        advance();
        Client client = new Client(session.principal(), session.address());
        long count =
                lines.merge(lines.size() < CLIENTS_MAX || lines.containsKey(client) ? client : OTHERS, 1L, Long::sum);
        if (count == LINES_PER_SECOND + 1) {
            // The count must be reported even if no further line follows.
            inOneSecond.execute(this::advance);
        }
        return count <= LINES_PER_SECOND;
    }

    private synchronized void advance() {
        long now = clock.millis() / 1000;
        if (now != second) {
            second = now;
            lines.forEach((client, count) -> {
                if (count > LINES_PER_SECOND) {
                    suppressed.accept(client, count - LINES_PER_SECOND);
                }
            });
            lines.clear();
        }
    }
}
