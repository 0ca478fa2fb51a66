/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.sluice.actors.group.GroupType;
import io.sluice.kafka.api.ConnectionStates;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.group.GroupFeatures;
import io.sluice.queues.share.ShareConfigs;
import io.sluice.queues.share.ShareGroups;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** The share sessions of this broker. A session ends with its last request, with its connection, or when the member opens another. Thread-safe. */
final class ShareSessions {
    static final int OPEN = 0;
    static final int CLOSE = -1;

    private static final int MAX_MEMBER_ID_LENGTH = 255;
    private static final String LIMIT = "group.share.max.share.sessions";

    private final Map<ShareSession.Id, ShareSession> sessions = new ConcurrentHashMap<>();
    private final Node node;
    private final int maxSessions;
    private final Counter refused;

    ShareSessions(HandlerServices services) {
        this.node = services.node();
        this.maxSessions = node.settings().intValue(LIMIT);
        this.refused = Counter.builder("sluice.kafka.share.sessions.refused")
                .description("share sessions refused because there were too many")
                .register(services.meters());
        Gauge.builder("sluice.kafka.share.sessions", sessions, Map::size)
                .description("open share sessions")
                .register(services.meters());
    }

    /** Checks that share groups are enabled and that the client may read the group. */
    ShareSession.Id admit(RequestContext context, String action, String group, String member) throws RefusedException {
        Optional<String> disabled = GroupFeatures.whyTurnedOff(GroupType.SHARE, node.settings())
                .or(() -> ShareConfigs.whyDisabled(node.metadata()));
        if (group == null || group.isEmpty()) {
            throw new RefusedException(ErrorCode.INVALID_REQUEST, "The group id must not be empty.");
        } else if (!context.access().check(action, Operation.READ, Resource.group(group))) {
            throw new RefusedException(
                    ErrorCode.GROUP_AUTHORIZATION_FAILED, "Not authorized to read the group " + group + ".");
        } else if (disabled.isPresent()) {
            throw new RefusedException(ErrorCode.UNSUPPORTED_VERSION, disabled.get());
        } else if (member == null || member.isEmpty() || member.length() > MAX_MEMBER_ID_LENGTH) {
            throw new RefusedException(
                    ErrorCode.INVALID_REQUEST, "The member id must have 1 to " + MAX_MEMBER_ID_LENGTH + " characters.");
        }
        return new ShareSession.Id(context.session().principal(), group, member);
    }

    synchronized ShareSession open(RequestContext context, ShareSession.Id id) throws RefusedException {
        ShareSession previous = sessions.get(id);
        if (previous != null) {
            close(previous);
        } else if (sessions.size() >= maxSessions) {
            refused.increment();
            throw new RefusedException(
                    ErrorCode.SHARE_SESSION_LIMIT_REACHED,
                    "The broker already has " + maxSessions + " share sessions (" + LIMIT + ").");
        }
        OfConnection connection = context.connection().states().of(this, OfConnection::new);
        ShareSession session =
                new ShareSession(id, UUID.randomUUID(), node.service(ShareGroups.class), connection.opened);
        connection.opened.add(session);
        sessions.put(id, session);
        return session;
    }

    /** Finds the session of a later request, and checks its epoch. */
    ShareSession resume(ShareSession.Id id, int epoch) throws RefusedException {
        ShareSession session = sessions.get(id);
        if (epoch == OPEN) {
            throw new RefusedException(ErrorCode.INVALID_SHARE_SESSION_EPOCH, "Only ShareFetch can open a session.");
        } else if (session == null) {
            throw new RefusedException(ErrorCode.SHARE_SESSION_NOT_FOUND, "The member has no session on this broker.");
        } else if (epoch != CLOSE) {
            session.advance(epoch);
        }
        return session;
    }

    /** The size of a session; 0 if there is none. */
    int partitions(ShareSession.Id id) {
        ShareSession session = sessions.get(id);
        return session == null ? 0 : session.size();
    }

    void close(ShareSession session) {
        sessions.remove(session.id, session);
        session.siblings.remove(session);
        session.close();
    }

    private final class OfConnection implements ConnectionStates.State {
        final Set<ShareSession> opened = ConcurrentHashMap.newKeySet();

        @Override
        public void connectionClosed() {
            opened.forEach(ShareSessions.this::close);
        }
    }
}
