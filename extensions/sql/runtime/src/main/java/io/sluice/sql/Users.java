/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

/** Statements and connectors name a user with or without {@code User:}. */
public final class Users {
    private static final String TYPE = "User:";

    private Users() {}

    public static String principal(String user) {
        return user.startsWith(TYPE) ? user : TYPE + user;
    }
}
