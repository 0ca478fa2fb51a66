/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.ResourcePattern;
import io.sluice.settings.value.Principal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Removes the rights of a user together with the user, so that a new one of that name inherits none. Denials stay, because
 * a token or a certificate may have the same name.
 */
final class DeletedUsers {
    private DeletedUsers() {}

    /** @param openWithoutAcls whether a resource is open to all once its last ACL is gone, which a denial then prevents */
    static <R> Decision<R> withoutRights(Decision<R> decision, AclIndex acls, boolean openWithoutAcls) {
        Set<Principal> deleted = new HashSet<>();
        for (MetadataRecord record : decision.records()) {
            if (record instanceof MetadataRecord.UserSet set
                    && set.credentials().isEmpty()) {
                deleted.add(Principal.user(set.user()));
            }
        }
        // A stored user may have these names, but their ACLs are about other clients.
        deleted.removeAll(Set.of(Acl.EVERYONE, Principal.ANONYMOUS));
        if (deleted.isEmpty()) {
            return decision;
        }
        Predicate<Acl> goes = acl -> acl.permission() == Permission.ALLOW && deleted.contains(acl.principal());
        Set<ResourcePattern> closed = acls.all().stream()
                .filter(goes.negate())
                .map(Acl::pattern)
                .collect(Collectors.toCollection(HashSet::new));
        List<MetadataRecord> records = new ArrayList<>(decision.records());
        for (Acl acl : acls.all().stream().filter(goes).toList()) {
            records.add(new MetadataRecord.AclRemoved(acl));
            if (openWithoutAcls && closed.add(acl.pattern())) {
                records.add(new MetadataRecord.AclAdded(
                        new Acl(acl.pattern(), acl.principal(), Acl.WILDCARD, acl.operation(), Permission.DENY)));
            }
        }
        return new Decision<>(records, decision.answer());
    }
}
