/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.connection.Endpoint;
import io.sluice.cli.connection.NodeClient;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Repeats a call while the worker starts or the workers rebalance. {@link ConnectOptions#client} makes one. */
public final class ConnectClient extends NodeClient {
    /** Where connectors are created. */
    public static final String CONNECTORS = "/connect/connectors";

    /** A node holds a request for this long while its worker starts. */
    private static final Duration WORKER_START = Duration.ofSeconds(30);

    public ConnectClient(Endpoint node) {
        super(node, WORKER_START);
    }

    /** The path of a connector, such as {@code /connect/connectors/shop}. */
    public static String connector(String name) {
        return CONNECTORS + "/" + segment(name);
    }

    /** Connect answers 409 during a rebalance, and also for a name that is taken. */
    @Override
    protected boolean isRetriable(HttpResponse<String> response) {
        return super.isRetriable(response)
                || (response.statusCode() == 409 && response.body().contains("Cannot complete request"));
    }
}
