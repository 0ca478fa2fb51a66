/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.forward;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.ConnectionContext;
import akka.http.javadsl.Http;
import akka.http.javadsl.HttpsConnectionContext;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.settings.ConnectionPoolSettings;
import akka.stream.Materializer;
import akka.stream.StreamTcpException;
import akka.stream.SystemMaterializer;
import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.node.Node;
import io.sluice.security.identity.Session;
import io.sluice.settings.SecuritySettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLHandshakeException;

/**
 * The other nodes of the cluster, asked over HTTP on behalf of clients of this one. A request is passed on once: the node that gets it answers it or
 * says who should. Any thread; nothing blocks. Bodies are streams both ways, so that nothing is kept here.
 */
public final class OtherNodes {
    /** The header in which a client names itself for quotas. */
    public static final String CLIENT_ID = "Sluice-Client-Id";

    /** Carries the {@linkplain ForwardProofs proof} of the node that has forwarded a request. */
    public static final String HEADER = "Sluice-Forwarded-By";

    /** Connections to one node; requests beyond wait for one. */
    private static final int CONNECTIONS_MAX = 32;

    /** Requests that wait for a connection to one node; one more is answered with 503. A power of two, as Akka HTTP wants it. */
    private static final int WAITING_MAX = 1024;

    /** Longer than any answer may take ({@code timeout}, {@code wait}). */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(6);

    private static final int STRICT_BYTES_MAX = 2 << 20;
    private static final int REPORT_BYTES_MAX = 64 << 20;
    private static final Duration STRICT_TIMEOUT = Duration.ofSeconds(10);

    /** Headers that go on to the other node, and those that come back; the rest is between two neighbours. */
    private static final List<String> PASSED_ON =
            List.of("accept", "last-event-id", "sluice-client-id", "x-forwarded-prefix");

    /** The other node checks and applies a grant itself. */
    private static final List<String> WITH_GRANT = List.of("authorization");

    private static final List<String> PASSED_BACK =
            List.of("retry-after", "location", "cache-control", "x-accel-buffering", "allow", "www-authenticate");

    private final Node node;
    private final ActorSystem<?> system;
    private final Materializer materializer;
    private final ForwardProofs proofs;
    private final ForwardProofs grantProofs;
    private final HttpsConnectionContext tls;
    private final Counter forwarded;
    private final Counter failed;
    private ConnectionPoolSettings settings;

    public OtherNodes(Node node, ActorSystem<?> system, MeterRegistry meters) {
        this.node = node;
        this.tls = ConnectionContext.httpsClient(
                (host, port) -> node.tls(SecuritySettings.HTTP).clientEngine(host, port));
        this.proofs = new ForwardProofs(node.id(), node::linkKeys);
        this.grantProofs = ForwardProofs.ofGrants(node.id(), node::linkKeys);
        this.system = system;
        this.materializer = SystemMaterializer.get(system).materializer();
        this.forwarded = Counter.builder("sluice.http.forwarded")
                .description("requests forwarded to other nodes")
                .register(meters);
        this.failed = Counter.builder("sluice.http.forwarded.failed")
                .description("requests forwarded to other nodes that did not answer")
                .register(meters);
    }

    /** Whether a node is another one that is known to serve HTTP. */
    public boolean knows(int broker) {
        return broker != node.id() && node.httpAddresses().containsKey(broker);
    }

    /** Whether a request may be passed on to a node: it was not passed on before, and the node is known to serve HTTP. */
    public boolean mayAsk(Exchange exchange, int broker) {
        return !isForwarded(exchange) && knows(broker);
    }

    /** Whether another node has passed it on. The proof was checked before the handler got the request. */
    public static boolean isForwarded(Exchange exchange) {
        return exchange.request().getHeader(HEADER).isPresent();
    }

    /** The answer of another node to the request as it is; its body must not have been touched. */
    public CompletionStage<HttpResponse> forward(int broker, Exchange exchange) {
        return send(broker, exchange.caller(), exchange.request()).thenCompose(response -> {
            HttpResponse passed = HttpResponse.create()
                    .withStatus(response.status())
                    .withEntity(response.entity())
                    .addHeaders(chosen(response.getHeaders(), PASSED_BACK));
            // Reading it throws the problem, and tells a missing right from a refused proof.
            return response.status().intValue() == ProblemKind.NOT_A_NODE.status()
                            && !exchange.request().method().equals(HttpMethods.HEAD)
                    ? read(broker, response).thenApply(json -> passed)
                    : CompletableFuture.completedFuture(passed);
        });
    }

    /** @param caller null if this node asks for itself */
    private CompletionStage<HttpResponse> send(int broker, Caller caller, HttpRequest request) {
        InetSocketAddress address = node.httpAddresses().get(broker);
        if (address == null) {
            throw unreachable(broker, "its HTTP address is unknown");
        }
        boolean hasGrant = caller != null && caller.grant().isPresent();
        Optional<String> proof = (hasGrant ? grantProofs : proofs)
                .sign(
                        broker,
                        request,
                        caller == null
                                ? null
                                : new Session(
                                        caller.identity(),
                                        caller.address(),
                                        caller.access().session().listener()));
        if (proof.isEmpty()) {
            return CompletableFuture.failedFuture(unreachable(broker, "its link key has not arrived yet"));
        }
        Uri uri = request.getUri()
                .scheme(node.servesHttps(broker) ? "https" : "http")
                .host(address.getHostString())
                .port(address.getPort());
        HttpRequest sent = HttpRequest.create()
                .withMethod(request.method())
                .withUri(uri)
                .withEntity(request.entity())
                .addHeaders(chosen(request.getHeaders(), PASSED_ON))
                .addHeaders(chosen(request.getHeaders(), hasGrant ? WITH_GRANT : List.of()))
                .addHeader(RawHeader.create(HEADER, proof.get()));
        forwarded.increment();
        Http http = Http.get(system);
        return http.singleRequest(sent, tls, settings(), system.classicSystem().log())
                .exceptionally(failure -> {
                    failed.increment();
                    throw problem(broker, request.method(), failure);
                });
    }

    /** Made when they are first needed: most nodes are alone. Pools are told apart by them, so they are made once. */
    private synchronized ConnectionPoolSettings settings() {
        if (settings == null) {
            settings = newSettings();
        }
        return settings;
    }

    private ConnectionPoolSettings newSettings() {
        // The other node closes idle connections too, and a request that leaves at that moment would be lost.
        long keepAliveMs = node.settings().longValue("sluice.http.idle.timeout.ms") / 2;
        return ConnectionPoolSettings.create(system.classicSystem())
                .withKeepAliveTimeout(scala.concurrent.duration.Duration.create(keepAliveMs, "ms"))
                .withMaxConnections(CONNECTIONS_MAX)
                .withMaxOpenRequests(WAITING_MAX)
                .withMaxRetries(0)
                .withResponseEntitySubscriptionTimeout(scala.concurrent.duration.Duration.Inf())
                .withConnectionSettings(akka.http.javadsl.settings.ClientConnectionSettings.create(
                                system.classicSystem())
                        .withIdleTimeout(scala.concurrent.duration.Duration.create(IDLE_TIMEOUT.toMillis(), "ms")));
    }

    private static List<HttpHeader> chosen(Iterable<HttpHeader> headers, List<String> names) {
        java.util.ArrayList<HttpHeader> chosen = new java.util.ArrayList<>();
        headers.forEach(header -> {
            if (names.contains(header.lowercaseName())) {
                chosen.add(header);
            }
        });
        return chosen;
    }

    /**
     * What another node answers to a GET, as JSON. This node asks for itself, with all rights: check those of the client first.
     *
     * @return fails with the problem that the other node has told, or one that says that it did not answer
     */
    public CompletionStage<JsonNode> get(int broker, String path) {
        return json(broker, HttpRequest.GET(path));
    }

    /** Like {@link #get(int, String)}, for any request. */
    public CompletionStage<JsonNode> json(int broker, HttpRequest request) {
        return json(broker, null, request);
    }

    /** The same on behalf of a client: the other node applies the client's rights. */
    public CompletionStage<JsonNode> json(int broker, Caller caller, HttpRequest request) {
        return send(broker, caller, request).thenCompose(response -> read(broker, response));
    }

    /** Like {@link #get}, for an answer that grows with the cluster. The caller parses it on a thread of its own. */
    CompletionStage<byte[]> report(int broker, String path) {
        return send(broker, null, HttpRequest.GET(path))
                .thenCompose(response -> response.entity()
                        .withSizeLimit(REPORT_BYTES_MAX)
                        .toStrict(STRICT_TIMEOUT.toMillis(), REPORT_BYTES_MAX, materializer)
                        .thenApply(entity -> {
                            if (response.status().isFailure()) {
                                throw unreachable(broker, "it has answered " + response.status());
                            }
                            return entity.getData().toArray();
                        }));
    }

    private CompletionStage<JsonNode> read(int broker, HttpResponse response) {
        return response.entity()
                .withSizeLimit(STRICT_BYTES_MAX)
                .toStrict(STRICT_TIMEOUT.toMillis(), materializer)
                .thenApply(entity -> read(broker, response.status().intValue(), entity));
    }

    private JsonNode read(int broker, int status, HttpEntity.Strict entity) {
        try {
            JsonNode answer = Json.MAPPER.readTree(entity.getData().toArray());
            if (status >= 200 && status < 300) {
                return answer;
            }
            if (answer.path("type").asText().equals(ProblemKind.NOT_A_NODE.type())) {
                // Keys change when a node restarts. The client should retry, and not think that it lacks a right.
                throw unreachable(broker, "it does not recognize this node");
            }
            throw Problem.read(answer)
                    .orElseGet(() -> Problem.of(
                            ProblemKind.INTERNAL,
                            "Node " + broker + " answered with status " + status + " and no explanation."))
                    .asException();
        } catch (IOException e) {
            throw Problem.of(
                            ProblemKind.INTERNAL,
                            "Node " + broker + " answered with status " + status + ", but not with valid JSON.")
                    .asException();
        }
    }

    private static ProblemException unreachable(int broker, String why) {
        return Problem.of(ProblemKind.NO_LEADER, "Node " + broker + " is not available: " + why + ".")
                .asException();
    }

    /** Clients repeat a request after a 503, so a write gets one only if it cannot have arrived. */
    private static RuntimeException problem(int broker, HttpMethod method, Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof ProblemException told) {
            return told;
        } else if (cause instanceof akka.stream.BufferOverflowException) {
            return Problem.of(ProblemKind.BUSY, "Too many requests are waiting for node " + broker + ": retry later.")
                    .asException();
        } else if (cause instanceof SSLHandshakeException) {
            return unreachable(broker, "the TLS handshake failed (" + cause.getMessage() + ")");
        } else if (cause instanceof StreamTcpException && (method.isSafe() || neverConnected(cause.getCause()))) {
            return unreachable(broker, "the connection failed");
        }
        return Problem.of(
                        ProblemKind.TIMED_OUT,
                        "Node " + broker + " did not answer the forwarded " + method.value()
                                + " request; it may have been carried out.")
                .asException();
    }

    private static boolean neverConnected(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException;
    }
}
