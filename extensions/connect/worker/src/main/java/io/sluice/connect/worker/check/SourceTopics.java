/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.HashMap;
import java.util.Map;

/** Keeps the topics of copied tables from expiring, because a row that never changes has only one record. */
public final class SourceTopics {
    private static final String OF_NEW_TOPICS = "topic.creation.default.";

    private SourceTopics() {}

    /** Returns the settings with which a connector runs. Those of Debezium's sources gain defaults for their new topics. */
    public static Map<String, String> withDefaults(Map<String, String> settings) {
        DebeziumSettings source = new DebeziumSettings(settings);
        if (!source.isDebezium()
                && !source.get("connector.class", "").matches("io\\.debezium\\.connector\\.(?!jdbc\\.).*")) {
            return settings;
        }
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent(OF_NEW_TOPICS + "retention.ms", "-1");
        // Connect creates topics only if it has these two. -1 stands for the broker's default.
        all.putIfAbsent(OF_NEW_TOPICS + "partitions", "-1");
        all.putIfAbsent(OF_NEW_TOPICS + "replication.factor", "-1");
        return all;
    }
}
