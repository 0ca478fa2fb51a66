/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.sluice.cli.connect.ConnectOptions;
import io.sluice.testing.Patience;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class MirrorConnectorsTest {
    private static final String OVERVIEW = """
            {"connectors": [
              {"mirror": "east", "state": "RUNNING", "pending": %s, "tasks": [{"state": "RUNNING"}]},
              {"mirror": "east", "state": "RUNNING", "pending": false, "tasks": []}]}""";

    @Test
    void theTasksFromBeforeAnUpdateDoNotCountAsRunning() throws Exception {
        // Given a node that shows the old tasks several times
        AtomicInteger pendingAnswers = new AtomicInteger(4);
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            byte[] body =
                    OVERVIEW.formatted(pendingAnswers.getAndDecrement() > 0).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        node.start();
        try {
            ConnectOptions options = CommandLine.populateCommand(
                    new ConnectOptions(),
                    "--timeout=" + Patience.WITHIN.toSeconds(),
                    "--http=http://127.0.0.1:" + node.getAddress().getPort());

            // When
            new MirrorConnectors(options.client(), "east").awaitRunning(false, false);

            // Then
            assertThat(pendingAnswers).hasValue(-1);
        } finally {
            node.stop(0);
        }
    }
}
