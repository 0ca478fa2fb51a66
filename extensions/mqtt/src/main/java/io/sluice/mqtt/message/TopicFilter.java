/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.message;

/**
 * A valid MQTT topic filter, without the prefix of a shared subscription.
 *
 * @param text levels between slashes, of which any may be {@code +} and the last may be {@code #}
 */
public record TopicFilter(String text) {
    /** @throws IllegalArgumentException with a sentence for the client */
    public TopicFilter {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("A topic filter must not be empty.");
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean last = i == text.length() - 1;
            boolean whole = (i == 0 || text.charAt(i - 1) == '/') && (last || text.charAt(i + 1) == '/');
            if ((c == '+' && !whole) || (c == '#' && !(whole && last))) {
                throw new IllegalArgumentException(
                        "In a topic filter, + must be a whole level, and # must be the whole last level.");
            }
        }
    }

    /** Whether a text can be the topic of a message, as far as its wildcards are concerned. */
    public static boolean isTopicName(String name) {
        return !name.isEmpty() && name.indexOf('+') < 0 && name.indexOf('#') < 0;
    }

    public int levels() {
        return 1 + (int) text.chars().filter(c -> c == '/').count();
    }

    /** A wildcard at the start does not match a name that begins with {@code $}. */
    public boolean matches(String topic) {
        int at = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '#' || c == '+') {
                if (i == 0 && topic.startsWith("$")) {
                    return false;
                } else if (c == '#') {
                    return true;
                }
                int slash = topic.indexOf('/', at);
                at = slash < 0 ? topic.length() : slash;
            } else if (at == topic.length()) {
                // The wildcard # also matches its parent level.
                return text.startsWith("/#", i);
            } else if (topic.charAt(at++) != c) {
                return false;
            }
        }
        return at == topic.length();
    }

    @Override
    public String toString() {
        return text;
    }
}
