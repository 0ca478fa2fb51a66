/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.subscription.engine.SubscriptionEngine;
import io.sluice.http.auth.OriginRule;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Json;
import io.sluice.http.route.Peer;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.testing.OpenCaller;
import io.sluice.security.audit.RefusalLog;
import io.sluice.testing.LogLines;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests come to their endpoint, and whatever is wrong becomes a problem document. */
class RouterTest {
    private static final Peer NOBODY = action -> () -> {};

    private final HttpMetrics metrics = new HttpMetrics(new SimpleMeterRegistry());
    private final Router router = new Router(
            List.of(
                    Endpoint.of(
                                    HttpMethods.GET,
                                    "/things/{thing}",
                                    Right.LOGIN,
                                    exchange -> CompletableFuture.completedFuture(Answers.json(Map.of(
                                            "thing",
                                            exchange.path("thing"),
                                            "how",
                                            exchange.query("how").orElse("-")))))
                            .with("how"),
                    Endpoint.of(HttpMethods.DELETE, "/things/{thing}", Right.LOGIN, exchange -> {
                        throw Problem.of(ProblemKind.FORBIDDEN, "Things stay.").asException();
                    }),
                    Endpoint.of(
                            HttpMethods.GET,
                            "/broken",
                            Right.LOGIN,
                            exchange -> CompletableFuture.failedFuture(new IllegalStateException("a bug"))),
                    Endpoint.of(
                            HttpMethods.GET,
                            "/health/live",
                            Right.OPEN,
                            exchange -> CompletableFuture.completedFuture(Answers.text(200, "alive"))),
                    Endpoint.of(HttpMethods.GET, "/error", Right.OPEN, exchange -> {
                        throw new LinkageError("a bug");
                    }),
                    Endpoint.of(HttpMethods.GET, "/busy", Right.LOGIN, exchange -> {
                        throw new RejectedExecutionException();
                    })),
            metrics,
            host -> !"evil.example".equals(host),
            new ForeignPages(new OriginRule(List.of("https://app.example"), List::of)),
            (endpoint, exchange) -> CompletableFuture.completedFuture(new OpenCaller()),
            new HeldAnswers(SubscriptionEngine.ofNothing().memory().answers()),
            request -> CompletableFuture.completedFuture(null));

    private HttpResponse handle(HttpRequest request) {
        return router.handle(NOBODY, request).toCompletableFuture().join();
    }

    private static JsonNode json(HttpResponse response, int status) throws Exception {
        assertThat(response.status().intValue()).isEqualTo(status);
        return Json.MAPPER.readTree(
                ((HttpEntity.Strict) response.entity()).getData().toArray());
    }

    @Test
    void anEndpointIsToldItsVariablesAndParameters() throws Exception {
        assertThat(json(handle(HttpRequest.GET("/things/a%20b?how=well")), 200).toString())
                .contains("\"thing\":\"a b\"", "\"how\":\"well\"");
    }

    @Test
    void eachCauseOfARefusalIsLoggedOnceWithoutTheClientsInput() {
        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            for (String secret : List.of("secret1", "secret2")) {
                handle(HttpRequest.DELETE("/things/" + secret));
                handle(HttpRequest.GET("/things/x?" + secret + "=" + secret));
                handle(HttpRequest.GET("/" + secret));
                handle(HttpRequest.GET("/things/x"));
            }

            assertThat(log.containing("Refusing"))
                    .containsExactly(
                            "Refusing DELETE /things/{thing} from an unknown address with 403 forbidden: Things stay.",
                            "Refusing GET /things/{thing} from an unknown address with 400 bad-parameter");
        }
    }

    @Test
    void aHeadIsAGet() throws Exception {
        assertThat(handle(HttpRequest.create("/things/x").withMethod(HttpMethods.HEAD))
                        .status()
                        .intValue())
                .isEqualTo(200);
    }

    @Test
    void anUnknownPathIsNotFound() throws Exception {
        JsonNode problem = json(handle(HttpRequest.GET("/nope")), 404);

        assertThat(problem.toString()).isEqualTo("""
                {"type":"urn:sluice:problem:nothing-here","title":"Not found","status":404,\
                "detail":"Nothing was found at \\"/nope\\".","instance":"/nope"}""");
    }

    @Test
    void anotherMethodIsNotAllowedAndTheRightOnesAreNamed() throws Exception {
        HttpResponse response = handle(HttpRequest.PUT("/things/x"));

        assertThat(json(response, 405).path("detail").asText())
                .isEqualTo("The method must be one of DELETE, GET, not PUT.");
        assertThat(response.getHeader("Allow").orElseThrow().value()).isEqualTo("DELETE, GET");
    }

    @Test
    void anUnknownParameterIsRefusedByName() throws Exception {
        assertThat(json(handle(HttpRequest.GET("/things/x?hwo=well")), 400)
                        .path("detail")
                        .asText())
                .isEqualTo("Unknown parameter \"hwo\"; allowed here: how.");
        assertThat(json(handle(HttpRequest.GET("/broken?x=1")), 400)
                        .path("detail")
                        .asText())
                .isEqualTo("Unknown parameter \"x\"; none is allowed here.");
    }

    @Test
    void aParameterThatIsGivenTwiceIsRefusedByName() throws Exception {
        assertThat(json(handle(HttpRequest.GET("/things/pen?how=a&how=b")), 400)
                        .path("detail")
                        .asText())
                .isEqualTo("The parameter how is given more than once.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Authorization", "Origin", "Last-Event-ID", "Sluice-Client-Id"})
    void aHeaderWithTwoValuesWhereOneIsPossibleIsRefusedByName(String name) throws Exception {
        HttpRequest once = HttpRequest.GET("/things/pen").addHeader(RawHeader.create(name, "a"));

        assertThat(json(handle(once.addHeader(RawHeader.create(name, "b"))), 400)
                        .path("detail")
                        .asText())
                .isEqualTo("The header " + name + " is given more than once, with different values.");
        json(handle(once.addHeader(RawHeader.create(name, "a"))), 200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"If-Match", "If-None-Match", "If-Unmodified-Since"})
    void aChangeWithAPreconditionIsRefused(String name) throws Exception {
        RawHeader condition = RawHeader.create(name, "*");

        assertThat(json(handle(HttpRequest.DELETE("/things/pen").addHeader(condition)), 400)
                        .path("detail")
                        .asText())
                .startsWith("Sluice does not check the header " + name);
        json(handle(HttpRequest.GET("/things/pen").addHeader(condition)), 200);
    }

    @Test
    void aListMayComeInSeveralLines() {
        HttpResponse answer = handle(HttpRequest.OPTIONS("/things/pen")
                .addHeader(RawHeader.create("Origin", "https://app.example"))
                .addHeader(RawHeader.create("Access-Control-Request-Method", "DELETE"))
                .addHeader(RawHeader.create("Access-Control-Request-Headers", "content-type"))
                .addHeader(RawHeader.create("Access-Control-Request-Headers", "authorization")));

        assertThat(answer.getHeader("Access-Control-Allow-Headers")
                        .orElseThrow()
                        .value())
                .contains("content-type", "authorization");
    }

    @Test
    void aProblemIsToldAsItIs() throws Exception {
        JsonNode problem = json(handle(HttpRequest.DELETE("/things/x")), 403);

        assertThat(problem.path("detail").asText()).isEqualTo("Things stay.");
        assertThat(metrics.failures.count()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/broken", "/error"})
    void aBugCostsOneRequestAndTellsNothingOfTheInside(String path) throws Exception {
        JsonNode problem = json(handle(HttpRequest.GET(path)), 500);

        assertThat(problem.path("detail").asText())
                .isEqualTo("The request failed because of a bug; see the node's log.");
        assertThat(metrics.failures.count()).isEqualTo(1);
    }

    @Test
    void whoCallsTheNodeByAnotherNameIsToldSo() throws Exception {
        // Given
        RawHeader host = RawHeader.create("Host", "evil.example");

        // When
        JsonNode problem = json(handle(HttpRequest.GET("/things/x").addHeader(host)), 421);

        // Then
        assertThat(problem.path("type").asText()).isEqualTo("urn:sluice:problem:unknown-host");
        assertThat(problem.path("detail").asText())
                .isEqualTo(
                        "This node does not accept the host name \"evil.example\": to allow it, add it to sluice.http.hosts.");
        assertThat(json(handle(HttpRequest.GET("/nope").addHeader(host)), 421)).isNotNull();
        assertThat(handle(HttpRequest.GET("/health/live").addHeader(host))
                        .status()
                        .intValue())
                .isEqualTo(200);
        assertThat(metrics.hostsRefused.count()).isEqualTo(2);
    }

    @Test
    void aQueueThatIsFullIsAskedAgainLater() throws Exception {
        HttpResponse response = handle(HttpRequest.GET("/busy"));

        assertThat(json(response, 503).path("type").asText()).endsWith(":busy");
        assertThat(response.getHeader("Retry-After").orElseThrow().value()).isEqualTo("1");
    }
}
