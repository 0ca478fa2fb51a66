/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.ConnectionContext;
import akka.http.javadsl.Http;
import akka.http.javadsl.HttpsConnectionContext;
import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.settings.ConnectionPoolSettings;
import akka.http.scaladsl.model.EntityStreamSizeException;
import akka.stream.BufferOverflowException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.sluice.engine.child.ChildProtocol;
import io.sluice.engine.supervisor.Engine;
import io.sluice.engine.supervisor.EngineUnavailableException;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.settings.value.Principal;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Sends HTTP requests to a node's engine. The caller checks the client's rights first. Every failure is a {@link
 * ProblemException}: {@code engine-down} (503, with the reason and the time to wait), {@code no-engine} (501) or {@code
 * busy}, and {@code timed-out} (504) if a change was sent but not answered. Any thread; nothing blocks.
 */
public final class EngineProxy {
    /** Marks a request that changes nothing, whatever its method is. */
    public static final AttributeKey<Boolean> READS_ONLY = AttributeKey.create("reads-only", Boolean.class);

    private static final int CONNECTIONS_MAX = 64;

    /** A power of two, as Akka HTTP wants it. */
    private static final int REQUESTS_MAX = 1024;

    private static final int ANSWER_MAX_BYTES = 32 << 20;
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(2);

    /** These concern one connection, or contain the client's credentials. */
    private static final Set<String> NOT_PASSED = Set.of(
            "authorization",
            "proxy-authorization",
            "cookie",
            "set-cookie",
            "www-authenticate",
            "host",
            "origin",
            "connection",
            "keep-alive",
            "upgrade",
            "te",
            "expect",
            "accept-encoding",
            "date",
            "server");

    /** Akka asks for one with each request. Its default would load the runtime's trust store for nothing. */
    private static final HttpsConnectionContext NO_TLS = ConnectionContext.httpsClient((host, port) -> {
        throw new IllegalStateException("an engine serves plain HTTP on the loopback interface");
    });

    /** What a request does if the engine is not running. */
    public enum IfStopped {
        /** Starts it, and waits for it. */
        START,
        /** Fails at once. */
        REFUSE
    }

    /** @param body a missing node if the answer has no body, and a text node if that is not JSON */
    public record Answer(int status, List<HttpHeader> headers, JsonNode body) {
        public boolean isSuccess() {
            return status >= 200 && status < 300;
        }
    }

    private final Engine engine;
    private final ActorSystem<?> system;
    private final ObjectMapper mapper;
    private ConnectionPoolSettings settings;

    /** @param mapper reads the answers */
    public EngineProxy(Engine engine, ActorSystem<?> system, ObjectMapper mapper) {
        this.mapper = mapper;
        this.engine = engine;
        this.system = system;
    }

    /**
     * Streams a request to the engine, and its answer back, both with backpressure. The caller must consume the
     * answer's body.
     *
     * @param request its path and query are the engine's; its credentials are removed
     * @param principal on whose behalf the node asks
     */
    public CompletionStage<HttpResponse> forward(HttpRequest request, Principal principal, IfStopped ifStopped) {
        return (ifStopped == IfStopped.START ? engine.awaitRunning() : engine.ifRunning())
                .thenCompose(address -> Http.get(system)
                        .singleRequest(
                                addressed(request, principal, address),
                                NO_TLS,
                                settings(),
                                system.classicSystem().log()))
                .thenApply(response -> HttpResponse.create()
                        .withStatus(response.status())
                        .withEntity(response.entity())
                        .addHeaders(passed(response.getHeaders())))
                .exceptionally(failure -> {
                    throw problem(request, failure).asException();
                });
    }

    /** Like {@link #forward}, but it reads the whole answer as JSON. An error status is an answer, not a failure. */
    public CompletionStage<Answer> call(HttpRequest request, Principal principal, IfStopped ifStopped) {
        return forward(request, principal, ifStopped)
                .thenCompose(response -> response.entity()
                        .toStrict(ANSWER_TIMEOUT.toMillis(), ANSWER_MAX_BYTES, system)
                        .thenApply(body ->
                                new Answer(response.status().intValue(), passed(response.getHeaders()), json(body))))
                .exceptionally(failure -> {
                    throw problem(request, failure).asException();
                });
    }

    private static HttpRequest addressed(HttpRequest request, Principal principal, Engine.Address address) {
        return HttpRequest.create()
                .withMethod(request.method())
                .withUri(request.getUri().scheme("http").host("127.0.0.1").port(address.port()))
                .withEntity(request.entity())
                .addHeaders(passed(request.getHeaders()))
                .addHeader(RawHeader.create("Authorization", address.authorization()))
                .addHeader(RawHeader.create(
                        ChildProtocol.PRINCIPAL_HEADER, URLEncoder.encode(principal.toString(), UTF_8)));
    }

    private static List<HttpHeader> passed(Iterable<HttpHeader> headers) {
        List<HttpHeader> passed = new ArrayList<>();
        for (HttpHeader header : headers) {
            boolean isSynthetic = !header.renderInRequests() && !header.renderInResponses();
            String name = header.lowercaseName();
            if (!isSynthetic && !NOT_PASSED.contains(name) && !name.startsWith("sluice-")) {
                passed.add(header);
            }
        }
        return passed;
    }

    private JsonNode json(HttpEntity.Strict body) {
        try {
            return mapper.readTree(body.getData().toArray());
        } catch (IOException notJson) {
            return mapper.getNodeFactory().textNode(body.getData().utf8String());
        }
    }

    /** Made at the first request, because most nodes never have one. */
    private synchronized ConnectionPoolSettings settings() {
        if (settings == null) {
            Map<String, Object> values = Map.of(
                    "max-connections",
                    CONNECTIONS_MAX,
                    "max-open-requests",
                    REQUESTS_MAX,
                    "max-retries",
                    0,
                    // Shorter than an engine's own limit, so that it never closes a connection as a request leaves.
                    "keep-alive-timeout",
                    "20s",
                    "response-entity-subscription-timeout",
                    "1m",
                    "client.idle-timeout",
                    "6m");
            settings = ConnectionPoolSettings.create(ConfigFactory.parseMap(values)
                    .atPath("akka.http.host-connection-pool")
                    .withFallback(system.settings().config()));
        }
        return settings;
    }

    private Problem problem(HttpRequest request, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof ProblemException known) {
            return known.problem();
        } else if (cause instanceof EngineUnavailableException down) {
            return down.retryAfter()
                    .map(wait -> new Problem(
                            ProblemKind.ENGINE_DOWN,
                            down.getMessage(),
                            Map.of(Problem.RETRY_AFTER_MS, Math.toIntExact(wait.toMillis()))))
                    .orElseGet(() -> Problem.of(ProblemKind.NO_ENGINE, down.getMessage()));
        } else if (cause instanceof BufferOverflowException) {
            return Problem.of(
                    ProblemKind.BUSY,
                    REQUESTS_MAX + " requests are waiting for the " + engine.title() + ": retry later.");
        } else if (cause instanceof EntityStreamSizeException) {
            return Problem.of(
                    ProblemKind.TOO_LARGE,
                    "The request or the answer of the " + engine.title() + " is too large: ask for less at once.");
        }
        if (request.method().isSafe()
                || request.getAttribute(READS_ONLY).orElse(false)
                || cause.getCause() instanceof ConnectException) {
            return Problem.of(ProblemKind.ENGINE_DOWN, "The " + engine.title() + " has not answered.");
        }
        return Problem.of(
                ProblemKind.TIMED_OUT,
                "The " + engine.title() + " has not answered; it may have carried out the request.");
    }
}
