/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.security.acl;

import io.sluice.cluster.security.Principal;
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
        return !name.isEmpty() && name.indexOf('/') < 0 && name.indexOf('+') < 0 && name.indexOf('#') < 0;
    }

    boolean matches(String mqttTopic) {
        return prefixed ? mqttTopic.startsWith(text) : mqttTopic.equals(text);
    }
}
