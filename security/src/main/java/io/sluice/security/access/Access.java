/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.access;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.acl.MqttPattern;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import io.sluice.security.acl.Rights;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.audit.RefusalLog;
import io.sluice.security.engine.EngineResources;
import io.sluice.security.identity.Session;
import io.sluice.security.identity.UserText;
import io.sluice.security.image.SecuredCluster;
import io.sluice.security.image.SecuredCluster.Sources;
import java.time.InstantSource;
import java.util.List;

/**
 * Decides what one client may do, always by the current ACLs. Keep it as long as the session lasts, because it caches its decisions. Thread-safe.
 *
 * <p>Use {@link #check} for what the client asked for by name: it writes the audit log. Use {@link #allows} to filter a list.
 */
public final class Access {
    /** The sentence for a client that must retry because of {@link #isUndecided}. */
    public static final String UNDECIDED = "This node has not read yet which groups belong to sinks: try again.";

    /** The cache has a fixed size because clients choose the names. A power of two. */
    private static final int CACHE_SLOTS = 64;

    private static final int CACHED_NAME_MAX = 256;
    private static final int READER = Operation.READ.bit() | Operation.DESCRIBE.bit();

    private record Cached(Object version, ResourceType type, String name, int operations) {}

    private record Version(Object acls, boolean reservesQueries, Object deadLetters) {}

    private final Session session;
    private final Authorizer authorizer;
    private final EngineRights engines;
    private final DeadLetterSources deadLetters;
    private final AuditLog audit;
    private final boolean unrestricted;
    /** Needs no lock: the entries are immutable, and a lost one is computed again. */
    private final Cached[] cache;

    /** Decides by the authorizer alone, as if no engine had claimed anything. */
    public Access(Session session, Authorizer authorizer, AuditLog audit) {
        this(
                session,
                authorizer,
                new EngineRights(session.identity(), () -> SecuredCluster.NONE),
                new DeadLetterSources(() -> SecuredCluster.NONE),
                audit);
    }

    public Access(
            Session session,
            Authorizer authorizer,
            EngineRights engines,
            DeadLetterSources deadLetters,
            AuditLog audit) {
        this.deadLetters = deadLetters;
        this.session = session;
        this.authorizer = authorizer;
        this.engines = engines;
        this.audit = audit;
        this.unrestricted = authorizer.exempts(session.principal());
        this.cache = unrestricted ? null : new Cached[CACHE_SLOTS];
    }

    /** Allows everything. For code inside the broker that acts for no client. */
    public static Access unrestricted(Session session) {
        return new Access(
                session, Authorizer.DISABLED, new AuditLog(new CompositeMeterRegistry(), InstantSource.system()));
    }

    public RefusalLog refusals() {
        return audit.refusals();
    }

    public Session session() {
        return session;
    }

    /**
     * Whether there is no authorizer or the client is a super user. This never changes. Such a client needs no checks,
     * except before it uses an internal topic, a group or a transactional id, because these may belong to an engine.
     */
    public boolean isUnrestricted() {
        return unrestricted;
    }

    /** Decisions stay valid as long as this returns an equal object. */
    public Object version() {
        return unrestricted
                ? this
                : new Version(authorizer.acls().get().version(), engines.reservesQueries(), deadLetters.byTopic());
    }

    public boolean allows(Operation operation, Resource resource) {
        return operation.isIn(allowed(resource));
    }

    /**
     * Whether a right is not known yet, because the node has just started and a sink may own the group. Ask this before
     * {@link #check}, and answer with a retriable error.
     */
    public boolean isUndecided(Operation operation, Resource resource) {
        return (operation == Operation.READ || operation == Operation.DELETE) && engines.mayBeOfUnknownSink(resource);
    }

    /**
     * Like {@link #allows}, and writes the decision to the audit log.
     *
     * @param action the API or route
     */
    public boolean check(String action, Operation operation, Resource resource) {
        return audited(action, operation, resource, allows(operation, resource));
    }

    /** Writes a decision to the audit log, and returns it. */
    public boolean audited(String action, Operation operation, Resource resource, boolean allowed) {
        if (!allowed) {
            audit.denied(session, action, resource, operation, decidedBy(operation, resource, false));
            return false;
        }
        if (authorizer.enabled() && audit.logsAllowed()) {
            audit.allowed(session, action, resource, operation, decidedBy(operation, resource, true));
        }
        return true;
    }

    /**
     * Decides for an MQTT topic and the topic that it is routed to: an ALLOW of either permits, and a DENY of either
     * forbids. The MQTT topic is not cached, because a client may use thousands.
     */
    public boolean allowsMqtt(Operation operation, String mqttTopic, String routedTopic) {
        if (session.principal().isEngine()) {
            return false;
        }
        Rights own = authorizer.rights(session, Resource.mqttTopic(mqttTopic));
        Resource routed = Resource.topic(routedTopic);
        return own.allows(operation)
                ? !isDenied(operation, routed)
                : !own.denies(operation) && allows(operation, routed);
    }

    /** Whether a DENY applies, which is more than that no ALLOW does. Not cached. */
    public boolean isDenied(Operation operation, Resource resource) {
        return authorizer.rights(session, resource).denies(operation)
                || (operation == Operation.READ && hasHiddenSource(resource));
    }

    /** The MQTT topics that this client's ALLOWs name, whether a DENY overrides them or not. */
    public List<MqttPattern> allowedMqttPatterns(Operation operation) {
        return authorizer.acls().get().allowedMqttPatterns(session, operation);
    }

    /** The sentence for a client that lacks a right. */
    public String denial(Operation operation, Resource resource) {
        EngineResources owner = engines.owner(resource);
        String sink = engines.sinks(resource).stream().findFirst().orElse(null);
        if (owner != null) {
            return "The " + resource + " belongs to " + owner.principal() + ", and no ACL opens it to others.";
        } else if (engines.isOfQuery(resource)) {
            return "The " + resource.type().label() + " " + UserText.quoted(resource.name())
                    + " belongs to a SQL query, and no ACL opens it to others.";
        } else if (sink != null && (operation == Operation.READ || operation == Operation.DELETE)) {
            return "The group " + UserText.quoted(resource.name()) + " belongs to the sink " + UserText.quoted(sink)
                    + ", which would repeat or skip records. Change the offsets of that connector, or delete it.";
        } else if (operation == Operation.READ && hasHiddenSource(resource)) {
            return "The " + resource + " has dead letters, so " + session.principal()
                    + " needs the right READ on every topic that they came from.";
        }
        return session.principal() + " needs the right " + operation + " on the "
                + resource.type().label()
                + (resource.equals(Resource.CLUSTER) ? "" : " " + UserText.quoted(resource.name())) + ".";
    }

    /** Why an operation is allowed or denied, as a sentence for an administrator. It does not write the audit log. */
    public String explain(Operation operation, Resource resource) {
        Rights byAcls = authorizer.rights(session, resource);
        boolean allowed = allows(operation, resource);
        if (allowed && !byAcls.allows(operation) && sourcesOf(resource) != null) {
            return "The " + resource + " has only dead letters of topics that " + session.principal() + " may read.";
        } else if (allowed != byAcls.allows(operation)) {
            return allowed
                    ? "The " + resource + " belongs to " + session.principal() + "."
                    : denial(operation, resource);
        } else if (unrestricted) {
            return authorizer.enabled()
                    ? session.principal() + " is a super user."
                    : "No authorizer is configured, so no ACL applies.";
        }
        return byAcls.decidedBy(operation)
                .map(acl ->
                        (allowed ? "This ACL allows it: " : "This ACL denies it, whatever others allow: ") + acl + ".")
                .orElse(
                        allowed
                                ? "No ACL names the " + resource.type().label()
                                        + ", and allow.everyone.if.no.acl.found is true."
                                : "No ACL allows it. " + denial(operation, resource));
    }

    /** Like {@link #check}, but the same right on the cluster is also sufficient. This is the rule for creating and deleting topics. */
    public boolean checkOrCluster(String action, Operation operation, Resource resource) {
        return check(action, operation, orCluster(operation, resource));
    }

    /** The cluster, if the client has the right there and it covers the resource. Otherwise the resource. */
    public Resource orCluster(Operation operation, Resource resource) {
        return allows(operation, Resource.CLUSTER) && !isOfQuery(resource) ? Resource.CLUSTER : resource;
    }

    /** Whether a resource belongs to a SQL query. A right on the cluster does not replace one on such a resource. */
    public boolean isOfQuery(Resource resource) {
        return engines.isOfQuery(resource);
    }

    /** Whether the operation is allowed on at least one name. Not cached. */
    public boolean allowsAny(Operation operation, ResourceType type) {
        if (unrestricted || (operation == Operation.WRITE && type == ResourceType.TOPIC && engines.writesSomeTopic())) {
            return true;
        }
        return !session.principal().isEngine()
                && authorizer.acls().get().allowsAny(session, operation, type, authorizer.allowIfNoAcl());
    }

    /** The set of allowed operations, as Kafka's protocol reports it; see {@link Operation#isIn}. */
    public int operations(Resource resource) {
        return resource.type().operations() & allowed(resource);
    }

    /** Writes a change that this client has made to the audit log. */
    public void changed(String action, String what) {
        audit.changed(session, action, what);
    }

    private Acl decidedBy(Operation operation, Resource resource, boolean allowed) {
        Rights byAcls = authorizer.rights(session, resource);
        return byAcls.allows(operation) == allowed ? byAcls.decidedBy(operation).orElse(null) : null;
    }

    private int allowed(Resource resource) {
        int operations = allowedByItself(resource);
        Sources sources = sourcesOf(resource);
        if (sources == null) {
            return operations;
        } else if (hasHiddenSource(resource)) {
            return operations & ~Operation.READ.bit();
        }
        return sources.sufficient()
                ? operations | authorizer.rights(session, resource).undenied(READER)
                : operations;
    }

    private Sources sourcesOf(Resource resource) {
        return unrestricted || resource.type() != ResourceType.TOPIC
                ? null
                : deadLetters.byTopic().get(resource.name());
    }

    private boolean hasHiddenSource(Resource resource) {
        Sources sources = sourcesOf(resource);
        return sources != null
                && sources.topics().stream().anyMatch(source -> !Operation.READ.isIn(allowedByItself(source)));
    }

    private int allowedByItself(Resource resource) {
        return engines.adjust(resource, unrestricted ? Operation.EVERY : allowedByAcls(resource), unrestricted);
    }

    private int allowedByAcls(Resource resource) {
        AclIndex acls = authorizer.acls().get();
        String name = resource.name();
        int slot = (name.hashCode() + resource.type().code()) & (CACHE_SLOTS - 1);
        Cached cached = cache[slot];
        if (cached != null
                && cached.version().equals(acls.version())
                && cached.type() == resource.type()
                && cached.name().equals(name)) {
            return cached.operations();
        }
        int operations =
                acls.rights(session, resource, authorizer.allowIfNoAcl()).operations();
        if (name.length() <= CACHED_NAME_MAX) {
            cache[slot] = new Cached(acls.version(), resource.type(), name, operations);
        }
        return operations;
    }
}
