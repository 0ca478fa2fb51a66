/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import io.sluice.connectors.BatchSinkConnector;
import io.sluice.connectors.Settings;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;

/** Replaces and deletes documents of MongoDB by their {@code _id}. */
public final class MongoSinkConnector extends BatchSinkConnector {
    static ConfigDef definition() {
        return Mongo.define()
                .define(
                        Mongo.COLLECTION,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.HIGH,
                        "The collection. The default is the part of the topic's name after its last dot.");
    }

    @Override
    public ConfigDef config() {
        return definition();
    }

    @Override
    public Class<? extends Task> taskClass() {
        return MongoSinkTask.class;
    }

    /** Unlike a ping, this needs a login. It needs no further right. */
    @Override
    protected void check(Settings settings) {
        Mongo.check(settings, database -> database.listCollectionNames()
                .authorizedCollections(true)
                .first());
    }
}
