/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import io.sluice.http.route.Caller;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.security.Security;
import io.sluice.settings.value.Principal;

/**
 * The user whose rights a connector has. ALTER on the cluster already lets a client set anybody's password and ACLs, so
 * it may name any user. Super users are the exception, because they come from the nodes' settings.
 */
final class ConnectorUser {
    static final String SETTING = "sluice.user";
    private static final String TYPE = "User:";

    private ConnectorUser() {}

    /** @param name with or without {@code User:} */
    static Principal parse(String name) {
        return Principal.user(name.startsWith(TYPE) ? name.substring(TYPE.length()) : name);
    }

    static Principal require(String name, Caller caller, Security security) {
        Principal user = parse(name);
        if (security.settings().superUsers().contains(user) && !caller.access().isUnrestricted()) {
            String reason = "Only a super user may let a connector run as the super user " + Problem.quoted(user.name())
                    + ": set " + SETTING + " to another user.";
            security.audit().refused(caller.access().session(), caller.action(), reason);
            throw Problem.of(ProblemKind.FORBIDDEN, reason).asException();
        }
        if (!security.derivedLogins().knows(user)) {
            throw Problem.of(
                            ProblemKind.BAD_CONFIG,
                            "There is no user " + Problem.quoted(user.name()) + ": create it, or set " + SETTING
                                    + " to another user.")
                    .asException();
        }
        return user;
    }
}
