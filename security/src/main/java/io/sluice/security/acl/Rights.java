/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import java.util.List;
import java.util.Optional;

/**
 * What one client may do with one resource, and why.
 *
 * @param acls those that apply to both
 * @param allowedByDefault whether the client needs no ACL
 */
public record Rights(List<Acl> acls, boolean allowedByDefault) {
    static final Rights UNRESTRICTED = new Rights(List.of(), true);

    public boolean allows(Operation operation) {
        return operation.isIn(operations());
    }

    /** Whether an ACL forbids the operation, which is more than that none allows it. */
    public boolean denies(Operation operation) {
        return operation.isIn(covered(Permission.DENY));
    }

    public int undenied(int operations) {
        return operations & ~covered(Permission.DENY);
    }

    /** The ACL that allows or denies an operation; empty if the default applies. */
    public Optional<Acl> decidedBy(Operation operation) {
        Permission result = allows(operation) ? Permission.ALLOW : Permission.DENY;
        return acls.stream()
                .filter(acl -> acl.permission() == result
                        && operation.isIn(acl.operation().covers(result)))
                .findFirst();
    }

    public int operations() {
        return (allowedByDefault ? Operation.EVERY : covered(Permission.ALLOW)) & ~covered(Permission.DENY);
    }

    private int covered(Permission permission) {
        int operations = 0;
        for (Acl acl : acls) {
            if (acl.permission() == permission) {
                operations |= acl.operation().covers(permission);
            }
        }
        return operations;
    }
}
