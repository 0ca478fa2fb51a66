/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import io.sluice.security.identity.Session;
import io.sluice.settings.value.AddressBlock;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * All ACLs of the cluster, immutable. Finding those for a client and a resource takes one hash lookup for the name, one for {@code *},
 * and one for each length of prefix in use, regardless of the number of ACLs.
 *
 * <p>The ACLs of MQTT topics are kept apart. Otherwise a right on the prefix {@code m} would open all of them, and a
 * right on one of them would count as a right on some topic. Those with {@code {user}} are tried one by one.
 */
public final class AclIndex {
    public static final AclIndex EMPTY = of(List.of());

    /** The hosts are null if the ACL applies to all. */
    private record Entry(Acl acl, AddressBlock hosts) {
        Entry(Acl acl) {
            this(
                    acl,
                    acl.host().equals(Acl.WILDCARD)
                            ? null
                            : AddressBlock.parse(acl.host()).orElse(AddressBlock.NONE));
        }
    }

    private static final class ByPrincipal {
        private final Map<Principal, List<Entry>> entries = new HashMap<>(2);

        void add(Entry entry) {
            entries.computeIfAbsent(entry.acl().principal(), key -> new ArrayList<>(1))
                    .add(entry);
        }

        void collect(Session session, List<Acl> found) {
            collect(session.principal(), session.address(), found);
            collect(Acl.EVERYONE, session.address(), found);
        }

        /** An unknown address, which is null or the wildcard, is subject to every DENY, and to no ALLOW for specific hosts. */
        private void collect(Principal principal, InetAddress address, List<Acl> found) {
            boolean unknown = address == null || address.isAnyLocalAddress();
            for (Entry entry : entries.getOrDefault(principal, List.of())) {
                if (entry.hosts() == null
                        || (unknown
                                ? entry.acl().permission() == Permission.DENY
                                : entry.hosts().contains(address))) {
                    found.add(entry.acl());
                }
            }
        }
    }

    private static final class ByName {
        final Map<String, ByPrincipal> literal = new HashMap<>();
        final Map<String, ByPrincipal> prefixed = new HashMap<>();
        final Set<Integer> prefixLengths = new TreeSet<>();
        final ByPrincipal anyName = new ByPrincipal();

        void add(Acl acl) {
            var entry = new Entry(acl);
            String name = acl.pattern().name();
            boolean isPrefix = acl.pattern().patternType() == PatternType.PREFIXED;
            (isPrefix ? prefixed : literal)
                    .computeIfAbsent(name, key -> new ByPrincipal())
                    .add(entry);
            anyName.add(entry);
            if (isPrefix) {
                prefixLengths.add(name.length());
            }
        }
    }

    private final Set<Acl> all;
    private final Map<ResourceType, ByName> byType = new HashMap<>();
    private final ByName mqttTopics = new ByName();
    private final ByPrincipal mqttTemplates = new ByPrincipal();
    private final Object version = new Object();

    private AclIndex(Collection<Acl> acls) {
        all = Collections.unmodifiableSet(new LinkedHashSet<>(acls));
        for (Acl acl : all) {
            ResourcePattern pattern = acl.pattern();
            if (!Resource.isMqttTopic(pattern.type(), pattern.name())) {
                byType.computeIfAbsent(pattern.type(), key -> new ByName()).add(acl);
            } else if (pattern.name().contains(MqttPattern.USER) || MqttPattern.hasWildcard(pattern.name())) {
                mqttTemplates.add(new Entry(acl));
            } else {
                mqttTopics.add(acl);
            }
        }
    }

    public static AclIndex of(Collection<Acl> acls) {
        return new AclIndex(acls);
    }

    /** In the order of their creation. */
    public Set<Acl> all() {
        return all;
    }

    /** Identifies this index in a cache without keeping it in memory. */
    public Object version() {
        return version;
    }

    /** The ACLs that apply to a client and a resource. */
    public Rights rights(Session session, Resource resource, boolean allowIfNoAcl) {
        if (Resource.isMqttTopic(resource.type(), resource.name())) {
            return mqttRights(session, resource.name());
        }
        ByName names = byType.get(resource.type());
        if (names == null) {
            return new Rights(List.of(), allowIfNoAcl);
        }
        List<Acl> found = new ArrayList<>();
        boolean hasAcl = collect(names, resource.name(), session, found);
        return new Rights(found, allowIfNoAcl && !hasAcl);
    }

    private Rights mqttRights(Session session, String name) {
        List<Acl> found = new ArrayList<>();
        mqttTemplates.collect(session, found);
        String mqttTopic = name.substring(Resource.MQTT_PREFIX.length());
        found.removeIf(acl -> MqttPattern.of(acl.pattern(), session.principal()).stream()
                .noneMatch(pattern -> pattern.matches(mqttTopic)));
        collect(mqttTopics, name, session, found);
        return new Rights(found, false);
    }

    /** What the ALLOWs of a client name, whether a DENY overrides them or not. */
    public List<MqttPattern> allowedMqttPatterns(Session session, Operation operation) {
        List<Acl> own = new ArrayList<>();
        mqttTemplates.collect(session, own);
        mqttTopics.anyName.collect(session, own);
        return own.stream()
                .filter(acl -> acl.permission() == Permission.ALLOW
                        && operation.isIn(acl.operation().covers(Permission.ALLOW)))
                .flatMap(acl -> MqttPattern.of(acl.pattern(), session.principal()).stream())
                .flatMap(pattern -> pattern.widened().stream())
                .toList();
    }

    /** Returns whether the name has an ACL of any principal. */
    private static boolean collect(ByName names, String name, Session session, List<Acl> found) {
        boolean hasAcl = collect(names.literal.get(name), session, found);
        hasAcl |= collect(names.literal.get(Acl.WILDCARD), session, found);
        for (int length : names.prefixLengths) {
            if (length > name.length()) {
                break;
            }
            hasAcl |= collect(names.prefixed.get(name.substring(0, length)), session, found);
        }
        return hasAcl;
    }

    private static boolean collect(ByPrincipal acls, Session session, List<Acl> found) {
        if (acls != null) {
            acls.collect(session, found);
        }
        return acls != null;
    }

    /** Whether there is a name, existing or not, on which the client may perform the operation. */
    public boolean allowsAny(Session session, Operation operation, ResourceType type, boolean allowIfNoAcl) {
        // No ACL has an empty name, so only the wildcard and the default apply to it.
        if (rights(session, new Resource(type, ""), allowIfNoAcl).allows(operation)) {
            return true;
        }
        List<Acl> own = new ArrayList<>();
        if (byType.containsKey(type)) {
            byType.get(type).anyName.collect(session, own);
        }
        return own.stream()
                .map(Acl::pattern)
                .anyMatch(pattern -> rights(session, example(pattern), false).allows(operation));
    }

    /** A resource that is denied only if the whole pattern is. A DENY of one name does not cover the prefix with the same text. */
    private static Resource example(ResourcePattern pattern) {
        return new Resource(
                pattern.type(), pattern.patternType() == PatternType.PREFIXED ? pattern.name() + '\0' : pattern.name());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AclIndex index && all.equals(index.all);
    }

    @Override
    public int hashCode() {
        return all.hashCode();
    }
}
