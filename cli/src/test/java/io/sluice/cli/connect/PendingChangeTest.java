/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The node shows the old task until a command has seen several times that the change is pending. */
class PendingChangeTest {
    private static final String OVERVIEW =
            "{'connectors': [{'name': 'shop', 'pending': %1$s, 'state': '%2$s', 'error': '%3$s', 'tasks': [{'state': '%2$s'}]}]}";
    private static final String STATUS = "{'connector': {'state': 'RUNNING'}, 'tasks': [{'state': '%s'}]}";

    private final AtomicInteger pendingLooks = new AtomicInteger(4);
    private final StringWriter printed = new StringWriter();
    private volatile String oldState = "RUNNING";
    private volatile String newState = "FAILED";
    private volatile boolean isChanged;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = answer(
                            exchange.getRequestMethod(),
                            exchange.getRequestURI().getPath())
                    .replace('\'', '"')
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"configure shop a=b", "restart shop", "resume shop"})
    void aTaskThatRanDoesNotHideTheFailureOfTheNewOne(String command) {
        int exitCode = run(command);

        assertThat(printed.toString().strip()).endsWith("but has failed and will be retried: new cause");
        assertThat(exitCode).isEqualTo(CommandFailure.FAILED);
    }

    @Test
    void theFailureOfTheOldTaskIsNotThatOfTheNewOne() {
        oldState = "FAILED";
        newState = "RUNNING";

        int exitCode = run("configure shop a=b");

        assertThat(printed.toString().strip()).isEqualTo("changed shop: 1 task running");
        assertThat(exitCode).isZero();
    }

    private String answer(String method, String path) {
        boolean isOld = !isChanged || pendingLooks.get() > 0;
        String state = isOld ? oldState : newState;
        if (path.equals(Connector.OVERVIEW)) {
            boolean isPending = isChanged && pendingLooks.getAndDecrement() > 0;
            return OVERVIEW.formatted(isPending, state, isOld ? "old cause" : "new cause");
        } else if (path.endsWith("/status")) {
            return STATUS.formatted(state);
        } else if (!method.equals("GET") && !path.endsWith("/validate")) {
            isChanged = true;
        }
        return "{'connector.class': 'Source'}";
    }

    private int run(String command) {
        PrintWriter writer = new PrintWriter(printed, true);
        String options = " --timeout " + Patience.WITHIN.toSeconds() + " --http http://127.0.0.1:"
                + server.getAddress().getPort();
        return new CommandLine(new ConnectCommand())
                .setOut(writer)
                .setErr(writer)
                .setExecutionExceptionHandler((failure, line, parsed) -> {
                    writer.println(failure.getMessage());
                    return CommandFailure.FAILED;
                })
                .execute((command + options).split(" "));
    }
}
