/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import io.sluice.system.clients.Postgres;
import java.util.List;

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
}
