/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings.value;

import java.util.Optional;

/** The name under which a client or a node is known, written {@code Type:name}. Principals are compared exactly. */
public record Principal(String type, String name) {
    private static final String USER = "User";
    private static final String NODE = "Node";
    private static final String ENGINE = "Engine";

    /** A client that has not authenticated. */
    public static final Principal ANONYMOUS = user("ANONYMOUS");

    public static Principal user(String name) {
        return new Principal(USER, name);
    }

    /** A node of the cluster. No login and no certificate results in this type. */
    public static Principal node(int id) {
        return new Principal(NODE, Integer.toString(id));
    }

    /** A process that nodes start, such as the worker of Connect. Only a {@code DerivedLogin} results in this type. */
    public static Principal engine(String name) {
        return new Principal(ENGINE, name);
    }

    /** Empty if the text has no colon. */
    public static Optional<Principal> parse(String text) {
        int colon = text.indexOf(':');
        return colon < 0
                ? Optional.empty()
                : Optional.of(new Principal(text.substring(0, colon), text.substring(colon + 1)));
    }

    public boolean isNode() {
        return type.equals(NODE);
    }

    public boolean isEngine() {
        return type.equals(ENGINE);
    }

    /** The user whose quotas apply. An engine must not share those of a user who has its name. */
    public String quotaUser() {
        return isEngine() ? toString() : name;
    }

    public boolean isAnonymous() {
        return equals(ANONYMOUS);
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}
