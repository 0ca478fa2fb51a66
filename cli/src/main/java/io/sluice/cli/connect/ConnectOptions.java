/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import picocli.CommandLine.Mixin;

/** How a command reaches Connect. */
public final class ConnectOptions {
    @Mixin
    private Connection connection;

    @Mixin
    private HttpAddress http;

    /** For Kafka's clients of the same cluster. */
    public Connection connection() {
        return connection;
    }

    /** A client of the first node that runs Connect and answers. */
    public ConnectClient client() throws Exception {
        return new ConnectClient(http.find(connection, "Connect", "sluice.connect.enable"));
    }
}
