/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import io.sluice.settings.value.Principal;
import java.util.List;

/**
 * The MQTT topics that an ACL names for one principal, which lets one ACL confine each device of a fleet.
 *
 * @param text without {@code mqtt:}, and with the principal's name in place of each level {@code {user}}
 */
public record MqttPattern(String text, boolean prefixed) {
    static final String USER = "{user}";

    /** Empty if {@code {user}} is only part of a level, or if the name cannot be a level. */
    static List<MqttPattern> of(ResourcePattern pattern, Principal principal) {
        String template = pattern.name().substring(Resource.MQTT_PREFIX.length());
        boolean prefixed = pattern.patternType() == PatternType.PREFIXED;
        String name = principal.name();
        for (int at = template.indexOf(USER); at >= 0; at = template.indexOf(USER, at + 1)) {
            int end = at + USER.length();
            boolean whole = (at == 0 || template.charAt(at - 1) == '/')
                    && (end == template.length() || template.charAt(end) == '/');
            if (!whole || !isLevel(name)) {
                return List.of();
            }
        }
        String text = template.replace(USER, name);
        // As a plain prefix, the name 1 would also open the topics of 17.
        return prefixed && template.endsWith(USER)
                ? List.of(new MqttPattern(text, false), new MqttPattern(text + '/', true))
                : List.of(new MqttPattern(text, prefixed));
    }

    private static boolean isLevel(String name) {
        return !name.isEmpty() && name.indexOf('/') < 0 && !hasWildcard(name);
    }

    /** Given a filter, this tells whether the pattern covers all of it. */
    boolean matches(String mqttTopic) {
        if (prefixed || !hasWildcard(text)) {
            return prefixed ? mqttTopic.startsWith(text) : mqttTopic.equals(text);
        }
        String[] own = text.split("/", -1);
        String[] levels = mqttTopic.split("/", -1);
        for (int i = 0; i < own.length; i++) {
            if (own[i].equals("#")) {
                return i == own.length - 1;
            } else if (i == levels.length || (own[i].equals("+") ? levels[i].equals("#") : !own[i].equals(levels[i]))) {
                return false;
            }
        }
        return own.length == levels.length;
    }

    /** Patterns without wildcards that match at least the same topics. */
    List<MqttPattern> widened() {
        String start = text.split("[+#]", -1)[0];
        if (prefixed || start.equals(text)) {
            return List.of(this);
        }
        return List.of(new MqttPattern(start, true), new MqttPattern(start.replaceFirst("/$", ""), false));
    }

    static boolean hasWildcard(String name) {
        return name.indexOf('+') >= 0 || name.indexOf('#') >= 0;
    }

    /** @throws IllegalArgumentException if the pattern can match no topic */
    static void check(ResourcePattern pattern) {
        String[] levels =
                pattern.name().substring(Resource.MQTT_PREFIX.length()).split("/", -1);
        for (int i = 0; i < levels.length; i++) {
            String level = levels[i];
            if (hasWildcard(level) && pattern.patternType() == PatternType.PREFIXED) {
                throw new IllegalArgumentException("A prefix of MQTT topics cannot have + or #. Use a literal ACL.");
            } else if ((hasWildcard(level) && level.length() > 1) || (level.contains(USER) && !level.equals(USER))) {
                throw new IllegalArgumentException("In an MQTT topic, +, # and {user} must each be a whole level.");
            } else if (level.equals("#") && i < levels.length - 1) {
                throw new IllegalArgumentException("In an MQTT topic, # must be the last level.");
            }
        }
    }
}
