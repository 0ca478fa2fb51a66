/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import io.sluice.settings.NearestName;
import java.util.Collection;
import org.apache.kafka.clients.admin.Admin;

/** Names the topic that somebody may have meant by a name that no topic has. */
public final class TypingError {
    /** Half of all names are near a shorter one. */
    private static final int SHORTEST = 5;

    private TypingError() {}

    /** {@code " (did you mean orders?)"}, or nothing. */
    public static String hint(Connection connection, Admin admin, String topic) throws Exception {
        return hint(topic, connection.await(admin.listTopics().names()));
    }

    /** Names that differ in their numbers only are no typing errors. */
    public static String hint(String topic, Collection<String> others) {
        return topic.length() < SHORTEST
                ? ""
                : NearestName.of(
                                topic,
                                others.stream()
                                        .filter(other -> !withoutDigits(other).equals(withoutDigits(topic)))
                                        .toList())
                        .map(near -> " (did you mean " + near + "?)")
                        .orElse("");
    }

    private static String withoutDigits(String name) {
        return name.replaceAll("\\d+", "");
    }
}
