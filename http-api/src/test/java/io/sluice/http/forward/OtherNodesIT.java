/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.forward;

import static io.sluice.testing.Stubs.stub;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.replication.LinkKey;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.testing.Web;
import io.sluice.node.Node;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plain socket plays the other node. */
class OtherNodesIT {
    private static final int WITHIN_MS = (int) Patience.WITHIN.toMillis();

    private static OtherNodes asking(Web web, SocketAddress other) {
        LinkKeys keys = stub(LinkKeys.class, Map.of("toward", Optional.of(new LinkKey(new byte[LinkKey.BYTES]))));
        Node node = stub(
                Node.class,
                Map.of(
                        "id",
                        1,
                        "settings",
                        web.node.settings(),
                        "linkKeys",
                        keys,
                        "servesHttps",
                        false,
                        "httpAddresses",
                        Map.of(2, other)));
        return new OtherNodes(node, web.node.actorSystem(), web.meters);
    }

    /** Returns when the request has arrived. */
    private static Socket accept(ServerSocket other) throws IOException {
        Socket connection = other.accept();
        connection.setSoTimeout(WITHIN_MS);
        assertThat(connection.getInputStream().read()).isPositive();
        return connection;
    }

    @Test
    void theNodeThatAsksClosesAnIdleConnection(@TempDir Path data) throws Exception {
        try (Web web = Web.start(data, Map.of("sluice.http.idle.timeout.ms", "100"));
                ServerSocket other = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            // Given a request that waits, so that the pool as a whole is in use
            other.setSoTimeout(WITHIN_MS);
            OtherNodes others = asking(web, other.getLocalSocketAddress());
            CompletionStage<JsonNode> waiting = others.get(2, "/waiting");
            try (Socket busy = accept(other)) {
                CompletionStage<JsonNode> answered = others.get(2, "/answered");
                try (Socket idle = accept(other)) {
                    // When
                    answer(idle);
                    assertThat(answered).succeedsWithin(Patience.WITHIN);

                    // Then the connection ends, and the one that waits does not
                    assertThat(idle.getInputStream().readAllBytes()).asString().contains("/answered");
                }
                answer(busy);
                assertThat(waiting).succeedsWithin(Patience.WITHIN);
            }
        }
    }

    @Test
    void onlyAWriteThatWasSentMayHaveBeenCarriedOut(@TempDir Path data) throws Exception {
        try (Web web = Web.start(data, Map.of())) {
            var closed = new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPorts.next());
            HttpRequest write = HttpRequest.POST("/write");

            assertThat(problemAfterReset(web, write)).isEqualTo(ProblemKind.TIMED_OUT);
            assertThat(problemAfterReset(web, HttpRequest.GET("/read"))).isEqualTo(ProblemKind.NO_LEADER);
            assertThat(problemOf(asking(web, closed).json(2, write))).isEqualTo(ProblemKind.NO_LEADER);
        }
    }

    private static ProblemKind problemAfterReset(Web web, HttpRequest request) throws IOException {
        try (ServerSocket other = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            other.setSoTimeout(WITHIN_MS);
            var answer = asking(web, other.getLocalSocketAddress()).json(2, request);
            try (Socket connection = accept(other)) {
                connection.setSoLinger(true, 0);
            }
            return problemOf(answer);
        }
    }

    private static ProblemKind problemOf(CompletionStage<JsonNode> answer) {
        assertThat(answer).failsWithin(Patience.WITHIN);
        return answer.handle((json, failure) -> (ProblemException) failure.getCause())
                .toCompletableFuture()
                .join()
                .problem()
                .kind();
    }

    private static void answer(Socket connection) throws IOException {
        connection.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}".getBytes(US_ASCII));
    }
}
