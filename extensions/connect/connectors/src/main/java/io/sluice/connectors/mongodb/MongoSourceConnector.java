/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import io.sluice.connectors.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;

/** Copies a collection of MongoDB to a topic, and then follows its changes. */
public final class MongoSourceConnector extends SourceConnector {
    static final String TOPIC = "topic";

    private Map<String, String> values;

    static ConfigDef definition() {
        return Mongo.define()
                .define(
                        Mongo.COLLECTION,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        new ConfigDef.NonEmptyString(),
                        ConfigDef.Importance.HIGH,
                        "The collection to read.")
                .define(
                        TOPIC,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.MEDIUM,
                        "The topic to write. The default is CONNECTOR.DATABASE.COLLECTION.");
    }

    @Override
    public String version() {
        return Settings.version();
    }

    @Override
    public ConfigDef config() {
        return definition();
    }

    @Override
    public Config validate(Map<String, String> values) {
        return Settings.validate(definition(), values, MongoSourceConnector::check);
    }

    @Override
    public void start(Map<String, String> values) {
        this.values = new HashMap<>(values);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return MongoSourceTask.class;
    }

    /** A change stream has one order, so there is one task. */
    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return List.of(values);
    }

    /** The offset of every record says where to continue, also in the middle of the copy. */
    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> values) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    /** Throws for an offset that a task could not read. */
    @Override
    public boolean alterOffsets(Map<String, String> values, Map<Map<String, ?>, Map<String, ?>> offsets) {
        offsets.values().forEach(Position::of);
        return true;
    }

    @Override
    public void stop() {}

    private static void check(Settings settings) {
        String collection = settings.text(Mongo.COLLECTION);
        Mongo.check(
                settings,
                database -> database.getCollection(collection).watch().cursor().close());
    }
}
