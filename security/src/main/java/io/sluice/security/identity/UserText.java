/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.identity;

/** Puts text that a client has chosen into messages and logs. */
public final class UserText {
    private static final int LENGTH_MAX = 100;

    private UserText() {}

    /** In quotes, cut if it is long, and without control characters. */
    public static String quoted(String text) {
        String cut = text.length() <= LENGTH_MAX ? text : text.substring(0, LENGTH_MAX) + "...";
        return "\"" + cut.replaceAll("\\p{Cntrl}", "?") + "\"";
    }
}
