/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.Identity;
import io.sluice.security.quota.QuotaType;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The client behind a request, with its rights and quotas. Streams and WebSockets keep it, and every answer reflects the current users, ACLs and quotas.
 * Thread-safe; all checks are cheap enough for each batch.
 */
public interface Caller {
    /** With a {@link #grant}, these are the rights of its issuer, and the handler must apply the grant as well. */
    Access access();

    /** The grant that the client has shown. Only endpoints with {@link Right#orGrant} get such a client. */
    default Optional<Grant> grant() {
        return Optional.empty();
    }

    /** The customer behind the {@link #grant}. */
    default Optional<Subject> subject() {
        return Optional.empty();
    }

    /** Where the client is. With a grant, the session of {@link #access} has the address of the issuer instead. */
    default InetAddress address() {
        return access().session().address();
    }

    /** The route, as the audit log names it. */
    String action();

    /** Whether the session has reached the expiry of its {@link #identity}. */
    boolean isExpired();

    /** Whether the user was deleted, has a new password or has logged out. */
    boolean isRevoked();

    /**
     * The same client with the session of a new ticket or grant.
     *
     * @throws ProblemException if the ticket is invalid or belongs to another principal or subject
     */
    Caller renew(String ticket);

    /** Counts usage against a quota, and returns for how many milliseconds the client must pause. */
    int charge(QuotaType type, long amount);

    /** Whether the client comes through a proxy, and so may not be able to reach the nodes themselves. */
    default boolean isProxied() {
        return false;
    }

    default Identity identity() {
        return access().session().identity();
    }

    /** Whether nothing can end the session or reduce its rights, so that a stream needs no further checks. */
    default boolean isPermanent() {
        return grant().isEmpty()
                && access().isUnrestricted()
                && !identity().stored()
                && identity().expiresAtMs() == Identity.NEVER
                && identity().sessionId() == Identity.NO_SESSION;
    }

    /** For filtering lists: it does not write the audit log. */
    default boolean may(Operation operation, Resource resource) {
        return access().allows(operation, resource);
    }

    /** Throws a 403 problem if the right is missing, or a 503 if it is not known yet. Call it before the resource is looked up. */
    default void require(Operation operation, Resource resource) {
        if (access().isUndecided(operation, resource)) {
            throw Problem.of(ProblemKind.NO_LEADER, Access.UNDECIDED).asException();
        } else if (!access().check(action(), operation, resource)) {
            throw Problem.of(ProblemKind.FORBIDDEN, access().denial(operation, resource))
                    .asException();
        }
    }

    /** Writes a refusal that no ACL decided to the audit log. */
    default void refused(String detail) {}

    /** Like {@link #refused}, and returns the 403 problem. */
    default ProblemException forbidden(String detail) {
        refused(detail);
        return Problem.of(ProblemKind.FORBIDDEN, detail).asException();
    }

    /** Like {@link #require}, but the same right on the cluster is also sufficient. */
    default void requireOrCluster(Operation operation, Resource resource) {
        require(operation, access().orCluster(operation, resource));
    }

    /** Adds the member {@code operations} to the description of a resource, unless the client may do everything. */
    default void addOperations(Resource resource, Map<String, Object> description) {
        if (!access().isUnrestricted()) {
            int allowed = access().operations(resource);
            description.put(
                    "operations",
                    Stream.of(Operation.values())
                            .filter(operation -> operation.isIn(allowed))
                            .map(Operation::name)
                            .toList());
        }
    }

    /** Throws a 401 problem if the session is over. */
    default void requireSession() {
        if (isExpired() || isRevoked()) {
            throw Problem.of(ProblemKind.UNAUTHORIZED, "The session has ended: log in again.")
                    .asException();
        }
    }

    /** Throws a 429 problem if the client is over a quota. */
    default void requireQuota(QuotaType type) {
        int pauseMs = charge(type, 0);
        if (pauseMs > 0) {
            throw new Problem(
                            ProblemKind.OVER_QUOTA,
                            "The quota " + type.key() + " is exceeded: retry in " + pauseMs + " ms.",
                            Map.of(Problem.RETRY_AFTER_MS, pauseMs))
                    .asException();
        }
    }

    /** Counts the time of each task against the client's request quota. */
    default Executor timed(Executor executor) {
        return executor;
    }

    /** Writes a change to the audit log. */
    default void changed(String what) {
        access().changed(action(), what);
    }
}
