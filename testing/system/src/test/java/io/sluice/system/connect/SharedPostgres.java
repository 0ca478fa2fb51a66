/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import io.sluice.system.clients.Postgres;
import java.util.List;
import java.util.Map;

/**
 * The node and the server of {@link PostgresSinkIT}, for the cases that are nested in it. A case deletes the connectors
 * that it has made fail, because a failed task ends every wait of {@link OwnConnectors#awaiting}.
 *
 * @param sluice has the plugins jdbc and postgres
 * @param postgres its user "postgres" has the password {@link OwnConnectors#PASSWORD}
 */
record SharedPostgres(OwnConnectors sluice, Postgres postgres) {
    List<String> sql(String database, String script) {
        return postgres.sql(database, script);
    }

    /** The address for {@code --from} and {@code --to}. */
    String url(String database) {
        return "postgres://postgres@127.0.0.1:" + postgres.port() + "/" + database;
    }

    /** The settings of a sink with dead letters. Sending them over REST saves the start of a command. */
    Map<String, String> sink(String database, String topic) {
        return Map.of(
                "connector.class", "io.sluice.connectors.jdbc.JdbcSinkConnector",
                "connection.url", "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + database,
                "connection.user", "postgres",
                "connection.password", OwnConnectors.PASSWORD,
                "topics", topic,
                "errors.tolerance", "all",
                "errors.deadletterqueue.topic.name", topic + ".dead-letters",
                "errors.deadletterqueue.topic.replication.factor", "-1",
                "errors.deadletterqueue.context.headers.enable", "true");
    }
}
