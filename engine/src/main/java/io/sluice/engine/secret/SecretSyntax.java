/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.secret;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    /** Each alternative has one group: the password. The repetitions are bounded, so the time is linear. */
    private static final Pattern PASSWORD = Pattern.compile(String.join(
            "|",
            "://[^\\s:/]{0,256}+:((?:(?!://)\\S){1,256})@",
            "jdbc:oracle:\\w{1,8}:[^\\s/@]{1,256}+/(\\S{1,256})@",
            "(?i:password|passwd|pwd|secret|token|(?:api|access|account)[_-]?key) ?= ?"
                    + "(?:\"([^\"]{1,4096}+)\"|'([^']{1,4096}+)'|\\{([^}]{1,256}+)}|([^\\s&;\"']++))"));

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

    /** The passwords in a URL, a connection string or a JAAS configuration, from left to right. */
    public static List<Span> passwords(String value) {
        List<Span> found = new ArrayList<>();
        Matcher matcher = PASSWORD.matcher(value);
        while (matcher.find()) {
            for (int group = 1; group <= matcher.groupCount(); group++) {
                if (matcher.start(group) >= 0) {
                    found.add(new Span(matcher.start(group), matcher.end(group)));
                }
            }
        }
        return found;
    }
}
