/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.SourceTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the topics of copied tables from expiring, because a row that never changes has only one record. */
public final class SourceTopics {
    private static final Logger LOG = LoggerFactory.getLogger(SourceTopics.class);
    private static final ConfigEntry FOR_EVER = new ConfigEntry("retention.ms", "-1");
    private static final String OF_NEW_TOPICS = "topic.creation.default.";

    /** The classes of the sources that copy tables or collections, and those of their tasks. Connect also accepts short names. */
    private static final Pattern COPYING = Pattern.compile("io\\.debezium\\.connector\\.(?!jdbc\\.).*"
            + "|(Postgres|MySql)(Connector)?|(io\\.sluice\\.connectors\\.mongodb\\.)?MongoSource(Connector|Task)?");

    private final Executor background = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("source-topics").daemon().factory());
    private final Map<String, String> connection;

    public SourceTopics(Map<String, String> worker) {
        connection = Utils.entriesWithPrefix(worker, "admin.");
    }

    /** Returns the settings with which a connector runs. Those of a copying source gain defaults for their new topics. */
    public static Map<String, String> withDefaults(Map<String, String> settings) {
        if (!copiesTables(new DebeziumSettings(settings).get("connector.class", ""))) {
            return settings;
        }
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent(OF_NEW_TOPICS + FOR_EVER.name(), FOR_EVER.value());
        // Connect creates topics only if it has these two. -1 stands for the broker's default.
        all.putIfAbsent(OF_NEW_TOPICS + "partitions", "-1");
        all.putIfAbsent(OF_NEW_TOPICS + "replication.factor", "-1");
        return all;
    }

    static boolean copiesTables(String className) {
        return COPYING.matcher(className).matches();
    }

    /** Returns other tasks than those of a copying source as they are. */
    public Task around(Class<?> type, Task task) {
        return task instanceof SourceTask source && copiesTables(type.getName())
                ? new FirstWrites(source, (settings, topic) -> keep(new DebeziumSettings(settings), topic))
                : task;
    }

    /** A reader or an earlier version may have created the topic. It gets the retention too, unless one was chosen. Does not block. */
    private void keep(DebeziumSettings source, String topic) {
        if (source.get(OF_NEW_TOPICS + FOR_EVER.name(), FOR_EVER.value()).equals(FOR_EVER.value())) {
            background.execute(() -> setRetention(source, topic));
        }
    }

    private void setRetention(DebeziumSettings source, String topic) {
        Map<String, Object> client = new HashMap<>(connection);
        client.putAll(Utils.entriesWithPrefix(source.all(), "admin.override."));
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Admin.create(client)) {
            ConfigEntry retention = admin.describeConfigs(List.of(resource))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .get(resource)
                    .get(FOR_EVER.name());
            if (retention.isDefault()) {
                var change = new AlterConfigOp(FOR_EVER, AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
            }
        } catch (CompletionException | KafkaException e) {
            LOG.warn(
                    "The source {} cannot make sure that {} keeps its rows: {}. Set retention.ms=-1 on that topic",
                    source.name(),
                    topic,
                    e.getMessage());
        }
    }
}
