/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key that overrides another one for one listener: {@code listener.name.LISTENER.[MECHANISM.]KEY}.
 *
 * @param mechanism in lower case; null if the key has none
 */
public record ListenerKey(String listener, String mechanism, String key) {
    public static final String PREFIX = "listener.name.";

    private static final Pattern FORM = Pattern.compile("([^A-Z]+?)\\."
            + "(?:(plain|scram-sha-256|scram-sha-512|oauthbearer|gssapi)\\.(?=sasl\\.|connections\\.))?"
            + "(ssl\\..+|sasl\\..+|principal\\.builder\\.class|connections\\.max\\.reauth\\.ms"
            + "|max\\.connections|max\\.connection\\.creation\\.rate)");

    public static Optional<ListenerKey> parse(String name) {
        if (!name.startsWith(PREFIX)) {
            return Optional.empty();
        }
        Matcher parts = FORM.matcher(name.substring(PREFIX.length()));
        return parts.matches()
                ? Optional.of(new ListenerKey(parts.group(1), parts.group(2), parts.group(3)))
                : Optional.empty();
    }
}
