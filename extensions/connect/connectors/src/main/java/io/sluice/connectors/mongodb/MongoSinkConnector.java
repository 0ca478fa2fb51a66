/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import io.sluice.connectors.Settings;
import io.sluice.connectors.document.DocumentSinkConnector;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;

/** Replaces and deletes documents of MongoDB by their {@code _id}. */
public final class MongoSinkConnector extends DocumentSinkConnector {
    static final String TRUNCATE = "truncate.enabled";

    static ConfigDef definition() {
        return define(Mongo.define())
                .define(
                        Mongo.COLLECTION,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.HIGH,
                        "The collection, which may contain ${topic}. The default is the part of the topic's name after its last dot.")
                .define(
                        TRUNCATE,
                        ConfigDef.Type.BOOLEAN,
                        null,
                        ConfigDef.Importance.LOW,
                        "Whether a TRUNCATE empties the collection. The default for a new connector is true.");
    }

    @Override
    public ConfigDef config() {
        return definition();
    }

    @Override
    public Class<? extends Task> taskClass() {
        return MongoSinkTask.class;
    }

    @Override
    protected void removeNotes(Settings settings, Map<String, String> values) {
        try (Mongo mongo = Mongo.open(settings)) {
            new NoteCollection(mongo).remove(values);
        }
    }

    /** Unlike a ping, this needs a login. It needs no further right. */
    @Override
    protected void check(Settings settings) {
        Mongo.check(
                settings,
                database -> database.listCollectionNames()
                        .authorizedCollections(true)
                        .first());
    }
}
