/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.identity;

import io.sluice.actors.group.GroupSettings;
import io.sluice.security.engine.DerivedLogin;
import java.net.InetAddress;

/** Work that an engine does for a user, with a {@link DerivedLogin}. It has a few resources beside those of the user. */
public sealed interface Job {
    record Connector(String name) implements Job {}

    /**
     * A query of the SQL process.
     *
     * @param id has no underscore, so no prefix begins with that of another query
     * @param address of the user who submitted it; null if that is not known
     */
    record Query(String id, InetAddress address) implements Job {
        /** The id under which the statements and lookups of all users run. */
        private static final String SESSION = "session";

        /** Whether a topic, a group or a transactional id of this name is the query's own. */
        public boolean owns(String name) {
            return !id.equals(SESSION) && name.startsWith(GroupSettings.PERMANENT_GROUPS + id + "_");
        }
    }
}
