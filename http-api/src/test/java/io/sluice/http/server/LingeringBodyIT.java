/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.Http;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import io.sluice.http.testing.Web;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A route stops reading a body that has not ended, and answers later. */
@Tag("slow")
class LingeringBodyIT {
    /** Akka HTTP alone waits 100 ms for such an answer. */
    private static final Duration DELAY = Duration.ofMillis(500);

    private static final int SQL_PORT = ReservedPorts.next();

    private static Web web;

    private static final class LateRefusal implements HttpApi {
        @Override
        public Routes routes(HttpServices http) {
            Endpoint.Handler refuse = exchange -> exchange.request()
                    .entity()
                    .getDataBytes()
                    .take(1)
                    .flatMapConcat(first -> Source.single(
                                    HttpResponse.create().withStatus(403).withEntity("refused"))
                            .initialDelay(DELAY))
                    .runWith(Sink.head(), http.system());
            return () -> List.of(Endpoint.of(HttpMethods.POST, "/late", Right.OPEN, refuse));
        }

        @Override
        public boolean needsHttp2(Endpoint endpoint) {
            return endpoint.name().equals("POST /late");
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        web = Web.start(data, Map.of("sluice.sql.listen", "127.0.0.1:" + SQL_PORT), List.of(new LateRefusal()));
    }

    @AfterAll
    static void stop() {
        web.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 9999\r\n\r\nfirst", "Transfer-Encoding: chunked\r\n\r\n5\r\nfirst\r\n"})
    void theAnswerArrivesBeforeTheConnectionCloses(String body) throws Exception {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), web.server.address().getPort())) {
            socket.setSoTimeout((int) Patience.WITHIN.toMillis());

            socket.getOutputStream().write(("POST /late HTTP/1.1\r\nHost: localhost\r\n" + body).getBytes(US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .startsWith("HTTP/1.1 403")
                    .endsWith("refused");
        }
    }

    @Test
    void aClientOfHttp2SendsTheRestAndGetsTheAnswer() {
        var system = web.node.actorSystem();
        var body = Source.repeat(ByteString.fromArray(new byte[1 << 16]))
                .take(64)
                .watchTermination((none, sent) -> sent)
                .preMaterialize(system);
        HttpRequest request = HttpRequest.POST("http://localhost/late")
                .withEntity(HttpEntities.createChunked(ContentTypes.APPLICATION_OCTET_STREAM, body.second()));

        var answers = Source.single(request)
                .concat(Source.never())
                .via(Http.get(system).connectionTo("127.0.0.1").toPort(SQL_PORT).http2WithPriorKnowledge())
                .mapAsync(
                        1,
                        answer -> body.first().thenApply(sent -> answer.status().intValue()));

        assertThat(answers.runWith(Sink.head(), system))
                .succeedsWithin(Patience.WITHIN)
                .isEqualTo(403);
    }
}
