/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.audit;

import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import io.sluice.security.identity.Session;
import io.sluice.security.quota.QuotaEntity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The last denials of this node, so that an administrator need not search the audit log. Thread-safe. */
public final class RecentDenials {
    /** A repeated denial takes one place. */
    static final int KEPT = 100;

    /** Clients choose the names. */
    private static final int NAME_LENGTH_MAX = 256;

    /**
     * Nodes send it to each other as JSON.
     *
     * @param host null if it is unknown
     * @param action the API or route
     * @param time of the last repetition
     */
    public record Denial(
            String principal,
            String host,
            String action,
            Operation operation,
            ResourceType resourceType,
            String name,
            long time) {
        Denial at(long timeMs) {
            return new Denial(principal, host, action, operation, resourceType, name, timeMs);
        }
    }

    private final Map<Denial, Long> times = new LinkedHashMap<>();

    synchronized void add(Session session, String action, Operation operation, Resource resource, long timeMs) {
        Denial denial = new Denial(
                cut(session.principal().toString()),
                session.address() == null
                        ? null
                        : QuotaEntity.address(session.address()).ip(),
                action,
                operation,
                resource.type(),
                cut(resource.name()),
                0);
        times.remove(denial);
        times.put(denial, timeMs);
        if (times.size() > KEPT) {
            times.remove(times.keySet().iterator().next());
        }
    }

    private static String cut(String name) {
        return name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX));
    }

    /** The oldest first. */
    public synchronized List<Denial> all() {
        return times.entrySet().stream()
                .map(entry -> entry.getKey().at(entry.getValue()))
                .toList();
    }
}
