/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.security;

import io.sluice.cluster.metadata.Controller.UserChange;
import io.sluice.security.Security;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.user.Users;
import io.sluice.settings.value.Principal;
import java.util.List;

/** Keeps the only administrator from deleting their own user, which would lock everybody out. */
public final class LastAdministrator {
    public static final String REFUSAL =
            "No other user may administer the cluster. Give that right to one before you delete your own user.";

    private LastAdministrator() {}

    /** Whether these changes leave the client no credential, and the cluster no other stored user with ALTER on it. */
    public static boolean isDeletedBy(List<UserChange> changes, Session session, Security security) {
        String own = session.principal().name();
        Users users = security.image().users();
        List<UserChange> ofSelf =
                changes.stream().filter(change -> change.user().equals(own)).toList();
        boolean deletesSelf = session.identity().stored()
                && !ofSelf.isEmpty()
                && ofSelf.stream().allMatch(change -> change.credential() == null)
                && users.credentials(own).stream()
                        .allMatch(credential ->
                                ofSelf.stream().anyMatch(change -> change.mechanism() == credential.mechanism()));
        return deletesSelf
                && users.names().stream()
                        .filter(name -> changes.stream()
                                .noneMatch(change -> change.user().equals(name) && change.credential() == null))
                        .map(name -> security.access(
                                new Session(Identity.of(Principal.user(name)), session.address(), session.listener())))
                        .noneMatch(access -> access.allows(Operation.ALTER, Resource.CLUSTER));
    }
}
