/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.security.acl.Acl;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Decides which ACLs a migration copies, and when. The right to write waits for the end, because a producer that moves early would mix its records
 * with the mirror's.
 *
 * @param present those that this cluster has already
 */
record Acls(Collection<AclBinding> source, Set<AclBinding> present) {
    static final Acls NONE = new Acls(List.of(), Set.of());

    List<AclBinding> missing() {
        return source.stream()
                .filter(acl -> !present.contains(acl) && canMatch(acl))
                .toList();
    }

    /** Kafka stores ACLs that can match nothing, and this cluster refuses them. */
    List<AclBinding> leftOut() {
        return source.stream()
                .filter(acl -> !present.contains(acl) && !canMatch(acl))
                .toList();
    }

    private static boolean canMatch(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        try {
            Acl.checked(
                    acl.pattern().resourceType().code(),
                    acl.pattern().name(),
                    acl.pattern().patternType().code(),
                    entry.principal(),
                    entry.host(),
                    entry.operation().code(),
                    entry.permissionType().code());
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    List<AclBinding> whileCopying() {
        return missing().stream().filter(acl -> !allowsWriting(acl)).toList();
    }

    /** The right to write still waits if it is only about topics that another mirror will move. */
    List<AclBinding> atFinish(Set<String> mirrored, Set<String> allTopics) {
        return missing().stream()
                .filter(acl -> !allowsWriting(acl) || covers(acl, mirrored) || !covers(acl, allTopics))
                .toList();
    }

    /** Those whom an ACL allows something, and who have no password here. */
    SortedSet<String> missingUsers(Set<String> users) {
        return source.stream()
                .filter(Acls::canMatch)
                .map(AclBinding::entry)
                .filter(entry -> entry.permissionType() == AclPermissionType.ALLOW)
                .map(AccessControlEntry::principal)
                .filter(principal -> principal.startsWith("User:"))
                .map(principal -> principal.substring("User:".length()))
                .filter(user -> !user.equals("*") && !user.equals("ANONYMOUS") && !users.contains(user))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean allowsWriting(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.TOPIC
                && acl.entry().permissionType() == AclPermissionType.ALLOW
                && Set.of(AclOperation.WRITE, AclOperation.ALL)
                        .contains(acl.entry().operation());
    }

    private static boolean covers(AclBinding acl, Set<String> topics) {
        return topics.stream()
                .anyMatch(topic ->
                        new ResourcePatternFilter(ResourceType.TOPIC, topic, PatternType.MATCH).matches(acl.pattern()));
    }
}
