/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import io.sluice.security.access.Access;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The settings and ACLs by which a node decides.
 *
 * @param enabled if false, every client may do everything
 * @param allowIfNoAcl whether a resource to which no ACL of any principal applies is open to all
 * @param acls returns the current ACLs; called for every check
 */
public record Authorizer(boolean enabled, Set<Principal> superUsers, boolean allowIfNoAcl, Supplier<AclIndex> acls) {
    public static final Authorizer DISABLED = new Authorizer(false, Set.of(), false, () -> AclIndex.EMPTY);

    /** Decides without a cache and without the audit log. Requests use {@link Access}. */
    public Rights rights(Session session, Resource resource) {
        return exempts(session.principal()) ? Rights.UNRESTRICTED : acls.get().rights(session, resource, allowIfNoAcl);
    }

    public boolean exempts(Principal principal) {
        return !principal.isEngine() && (!enabled || superUsers.contains(principal));
    }
}
