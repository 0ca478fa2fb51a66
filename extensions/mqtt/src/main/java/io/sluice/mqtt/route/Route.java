/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.security.identity.UserText;
import java.util.Arrays;

/**
 * One item of {@code sluice.mqtt.routes}.
 *
 * @param filter the pattern, with {@code +} in place of {@code {key}}
 * @param keyLevel counted from 0; -1 if the whole MQTT topic is the key
 * @param beforeKey the pattern up to {@code {key}}; null if it has none, or also has wildcards
 */
record Route(TopicFilter filter, int keyLevel, String beforeKey, String afterKey, String topic) {
    private static final String KEY = "{key}";

    /** @throws IllegalArgumentException with a sentence for the administrator */
    static Route parse(String item) {
        int equals = item.lastIndexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("A route must be written as pattern=topic.");
        }
        String pattern = item.substring(0, equals).strip();
        String topic = item.substring(equals + 1).strip();
        checkTopic(topic);
        int keyLevel = Arrays.asList(pattern.split("/", -1)).indexOf(KEY);
        int at = pattern.indexOf(KEY);
        String before = at < 0 ? pattern : pattern.substring(0, at);
        String after = at < 0 ? "" : pattern.substring(at + KEY.length());
        if ((at >= 0 && keyLevel < 0) || (before + after).chars().anyMatch(c -> c == '{' || c == '}')) {
            throw new IllegalArgumentException("Braces are only allowed in {key}, once and as a whole level.");
        }
        if (!MqttStrings.isValid(pattern)) {
            throw new IllegalArgumentException("The pattern is not a valid string of MQTT.");
        }
        boolean reversible = at >= 0 && TopicFilter.isTopicName(pattern);
        return new Route(
                new TopicFilter(pattern.replace(KEY, "+")), keyLevel, reversible ? before : null, after, topic);
    }

    /** The name alone decides, so that a valid route stays valid whoever creates the topic later. */
    private static void checkTopic(String topic) {
        TopicNames.violation(topic).ifPresent(violation -> {
            throw new IllegalArgumentException(violation + ".");
        });
        if (InternalTopics.isShownAsInternal(topic) || topic.equals(RefusedMessages.TOPIC)) {
            throw new IllegalArgumentException("The topic " + UserText.quoted(topic) + " is internal.");
        }
    }

    /** @param mqttTopic matches the filter */
    String key(String mqttTopic) {
        if (keyLevel < 0) {
            return mqttTopic;
        }
        int start = 0;
        for (int level = 0; level < keyLevel; level++) {
            start = mqttTopic.indexOf('/', start) + 1;
        }
        int end = mqttTopic.indexOf('/', start);
        return mqttTopic.substring(start, end < 0 ? mqttTopic.length() : end);
    }

    /** The only MQTT topic that could have this key here, or null if there are many. */
    String mqttTopic(String key) {
        if (keyLevel < 0) {
            return key;
        }
        return beforeKey == null ? null : beforeKey + key + afterKey;
    }

    /** Whether some topic matches both filters. */
    boolean overlaps(TopicFilter other) {
        String[] own = filter.text().split("/", -1);
        String[] others = other.text().split("/", -1);
        if (excludes(own[0], others[0]) || excludes(others[0], own[0])) {
            return false;
        }
        for (int i = 0; i < own.length || i < others.length; i++) {
            String mine = i < own.length ? own[i] : null;
            String theirs = i < others.length ? others[i] : null;
            if ("#".equals(mine) || "#".equals(theirs)) {
                return true;
            } else if (mine == null || theirs == null) {
                return false;
            } else if (!mine.equals(theirs) && !mine.equals("+") && !theirs.equals("+")) {
                return false;
            }
        }
        return true;
    }

    /** Whether every topic that matches the other filter matches this route too. */
    boolean covers(TopicFilter other) {
        String[] own = filter.text().split("/", -1);
        String[] others = other.text().split("/", -1);
        if (excludes(own[0], others[0])) {
            return false;
        }
        for (int i = 0; i < own.length; i++) {
            if (own[i].equals("#")) {
                return true;
            } else if (i == others.length || others[i].equals("#")) {
                return false;
            } else if (!own[i].equals("+") && !own[i].equals(others[i])) {
                return false;
            }
        }
        return own.length == others.length;
    }

    private static boolean excludes(String firstLevel, String otherFirstLevel) {
        return (firstLevel.equals("+") || firstLevel.equals("#")) && otherFirstLevel.startsWith("$");
    }
}
