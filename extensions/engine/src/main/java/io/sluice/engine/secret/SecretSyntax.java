/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.secret;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * How secrets appear in the value of a setting. The node writes references, and an engine resolves them. They are
 * stored, so their format must not change.
 *
 * <pre>
 *   ${sluice:CIPHERTEXT}   a secret that a user has entered
 *   ${file:PATH:KEY}       a secret in a properties file
 *   ${env:NAME}            a secret in the environment
 *   ${login:CIPHERTEXT}    a derived login; always the whole value
 *   ${node:NAME}           a setting of the connection to this cluster; always the whole value
 * </pre>
 */
public final class SecretSyntax {
    public static final String ENCRYPTED = "sluice";
    public static final String LOGIN = "login";
    public static final String NODE = "node";

    /** The references that only the node may write, and that users never see. The groups are those of {@link #REFERENCE}. */
    public static final Pattern INTERNAL_REFERENCE = Pattern.compile("\\$\\{(login|node):([^{}]*+)}");

    /** The references that users see. Group 1 is the kind, and group 2 the rest. */
    public static final Pattern REFERENCE = Pattern.compile("\\$\\{(sluice|file|env):([^{}]*+)}");

    /** Each alternative has one group: the password. None reads a character again and again, so the time is linear. */
    private static final Pattern NAMED_PASSWORD =
            Pattern.compile("(?i:password|passwd|pwd|secret|token|(?:api|access|account)[_-]?key) ?= ?"
                    + "(?:\"([^\"]++)|'([^']++)|\\{([^}]++)|([^\\s&;\"']++))");

    /** What stands before the password of a URL. */
    private static final Pattern USER =
            Pattern.compile("://[^:/,\\s]*+:|://[^:/]*+:(?!//)|jdbc:oracle:\\w++:[^:/@]++/");

    /** What stands before the word "password" in the name of a parameter. */
    private static final Pattern PARAMETER = Pattern.compile("[?&;][\\w.-]*+$");

    /** From {@code start} up to {@code end}. */
    public record Span(int start, int end) {
        public String of(String text) {
            return text.substring(start, end);
        }
    }

    private SecretSyntax() {}

    public static String reference(String kind, String rest) {
        return "${" + kind + ":" + rest + "}";
    }

    /** The passwords in a URL, a connection string or a JAAS configuration. They overlap where their end is in doubt. */
    public static List<Span> passwords(String value) {
        List<Span> found = new ArrayList<>();
        char[] rest = value.toCharArray();
        Matcher named = NAMED_PASSWORD.matcher(value);
        while (named.find()) {
            for (int group = 1; group <= named.groupCount(); group++) {
                if (named.start(group) >= 0) {
                    found.add(new Span(named.start(group), named.end(group)));
                }
            }
            // An @ in a parameter would make a host and its port look like a user and a password.
            if (PARAMETER
                    .matcher(value)
                    .region(Math.max(0, named.start() - 64), named.start())
                    .find()) {
                Arrays.fill(rest, named.start(), named.end(), ' ');
            }
        }
        addPasswordsOfUsers(new String(rest), found);
        return found;
    }

    /** People don't encode passwords, so one may have any character. It ends at an @ before the next URL. */
    private static void addPasswordsOfUsers(String text, List<Span> found) {
        Matcher user = USER.matcher(text);
        for (int end = 0; user.find(end); ) {
            int next = text.indexOf("://", user.end());
            end = next < 0 ? text.length() : next;
            String tail = text.substring(user.end(), end);
            IntStream.of(tail.indexOf('@'), tail.lastIndexOf('@'))
                    .filter(length -> length > 0)
                    .distinct()
                    .forEach(length -> found.add(new Span(user.end(), user.end() + length)));
        }
    }
}
