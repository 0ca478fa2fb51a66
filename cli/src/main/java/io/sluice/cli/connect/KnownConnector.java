/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** The connectors that an address can select, and the name under which {@code install} knows their plugin. */
enum KnownConnector {
    POSTGRES("postgres", "io.debezium.connector.postgresql.PostgresConnector"),
    MYSQL("mysql", "io.debezium.connector.mysql.MySqlConnector"),
    MONGODB_SOURCE("mongodb", "io.sluice.connectors.mongodb.MongoSourceConnector"),
    MONGODB_SINK("mongodb", "io.sluice.connectors.mongodb.MongoSinkConnector"),
    JDBC("jdbc", "io.sluice.connectors.jdbc.JdbcSinkConnector"),
    ELASTICSEARCH("elasticsearch", "io.sluice.connectors.elasticsearch.ElasticsearchSinkConnector");

    /** The setting that names the class. */
    static final String CLASS = "connector.class";

    /** The worker gives these names to Sluice's sinks, unless a plugin provides them. */
    private static final Map<String, KnownConnector> ALIASES = Map.of(
            "io.confluent.connect.jdbc.JdbcSinkConnector", JDBC,
            "io.confluent.connect.elasticsearch.ElasticsearchSinkConnector", ELASTICSEARCH);

    final String plugin;
    final String className;

    KnownConnector(String plugin, String className) {
        this.plugin = plugin;
        this.className = className;
    }

    static Optional<KnownConnector> of(String type) {
        return Arrays.stream(values())
                .filter(known -> isNameOf(type, known.className) || known == ALIASES.get(type))
                .findFirst();
    }

    /** Connect also accepts a class without its package, and without the word Connector. */
    static boolean isNameOf(String type, String className) {
        return className.equals(type) || className.endsWith("." + type) || className.endsWith("." + type + "Connector");
    }
}
