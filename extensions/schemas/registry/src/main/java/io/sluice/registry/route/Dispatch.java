/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.service.HttpServices;
import io.sluice.registry.Registry;
import io.sluice.registry.change.Changes;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import io.sluice.schemas.SchemaException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/** What all routes share: the node catches up, the handler runs on the registry's pool, and errors get the API's form. */
record Dispatch(HttpServices http, Registry registry) {
    static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    /** How long a registration is checked again while other requests change its subject. */
    private static final Duration CONTENTION_MAX = Duration.ofSeconds(30);

    /** A string or bytes are sent as they are, and any other result as JSON. */
    @FunctionalInterface
    interface Handler {
        CompletionStage<?> handle(Call call);
    }

    Endpoint reading(HttpMethod method, String path, Right right, Function<Call, ?> read) {
        return changing(method, path, right, done(read));
    }

    Endpoint changing(HttpMethod method, String path, Right right, Handler handler) {
        return foreign(method, path, right, exchange -> withBody(exchange, handler));
    }

    /** For what never changes once it is known. Only a failure makes the node catch up. */
    Endpoint lookingUp(String path, Right right, Function<Call, ?> read) {
        return foreign(HttpMethods.GET, path, right, exchange -> {
            Call call = new Call(exchange, ByteString.emptyByteString(), registry, true);
            // Consumers need their ids even while slow checks fill the pool.
            return run(
                            call,
                            done(read),
                            call.parameter("format").isEmpty()
                                    ? http.blocking()
                                    : registry.schemas().pool())
                    .exceptionallyCompose(failure -> withBody(exchange, done(read)));
        });
    }

    /** For Sluice's own routes, whose errors are problem documents. */
    Endpoint own(HttpMethod method, String path, Right right, Handler handler) {
        return Endpoint.of(
                method,
                path,
                right,
                exchange -> withBody(exchange, handler).exceptionally(failure -> {
                    RegistryException refusal = refusal(failure);
                    ProblemKind kind =
                            refusal.error().code() / 100 == 500 ? ProblemKind.NO_LEADER : ProblemKind.BAD_CONFIG;
                    throw Problem.of(kind, refusal.getMessage()).asException();
                }));
    }

    static Handler done(Function<Call, ?> read) {
        return call -> CompletableFuture.completedFuture(read.apply(call));
    }

    private Endpoint foreign(HttpMethod method, String path, Right right, Endpoint.Handler handler) {
        return Endpoint.of(
                        method,
                        path,
                        right,
                        exchange -> handler.handle(exchange).exceptionally(failure -> {
                            RegistryException refusal = refusal(failure);
                            int code = refusal.error().code();
                            return Answers.bytes(code / 100, typeFor(exchange), error(code, refusal.getMessage()));
                        }))
                .foreign(problem -> Answers.problem(problem, null)
                        .withEntity(
                                ContentTypes.APPLICATION_JSON,
                                error(problem.kind().status() * 100 + 1, problem.detail())));
    }

    private CompletionStage<HttpResponse> withBody(Exchange exchange, Handler handler) {
        Instant deadline = http.clock().instant().plus(CONTENTION_MAX);
        return http.bodies().whole(exchange, body -> caughtUp(exchange, body, handler, deadline));
    }

    private CompletionStage<HttpResponse> caughtUp(
            Exchange exchange, ByteString body, Handler handler, Instant deadline) {
        return registry.schemas()
                .catchUp()
                .thenCompose(isCurrent -> run(
                        new Call(exchange, body, registry, isCurrent),
                        handler,
                        registry.schemas().pool()))
                .exceptionallyCompose(failure -> RegistryException.is(failure, RegistryError.STALE)
                                && http.clock().instant().isBefore(deadline)
                        ? caughtUp(exchange, body, handler, deadline)
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletionStage<HttpResponse> run(Call call, Handler handler, Executor executor) {
        return CompletableFuture.completedFuture(call)
                .thenComposeAsync(
                        same -> ErrorProblems.afterWrite(
                                handler.handle(call).thenApply(result -> response(call.exchange, result)),
                                call::mayHaveWritten),
                        call.exchange.caller().timed(executor))
                .exceptionally(failure -> {
                    RegistryException refusal = refusal(failure);
                    // Clients believe a 404, and some remember it.
                    throw !call.isCurrent && refusal.error().code() / 100 == 404 ? Changes.noLeader() : refusal;
                });
    }

    private static HttpResponse response(Exchange exchange, Object result) {
        byte[] bytes = result instanceof String text
                ? text.getBytes(UTF_8)
                : result instanceof byte[] json ? json : Json.bytes(result);
        return Answers.bytes(200, typeFor(exchange), bytes);
    }

    private static ContentType typeFor(Exchange exchange) {
        return exchange.header("Accept").orElse("").contains(MEDIA_TYPE)
                ? ContentTypes.parse(MEDIA_TYPE)
                : ContentTypes.APPLICATION_JSON;
    }

    /** Throws the failures that are the router's business. */
    private RegistryException refusal(Throwable failure) {
        Throwable cause = RegistryException.unwrap(failure);
        if (cause instanceof RegistryException refusal) {
            return refusal;
        } else if (cause instanceof SchemaException invalid) {
            registry.schemas().count(invalid);
            return new RegistryException(RegistryError.INVALID_SCHEMA, "Invalid schema. " + invalid.getMessage() + ".");
        } else if (cause instanceof RejectedExecutionException) {
            throw Problem.of(ProblemKind.BUSY, cause.getMessage()).asException();
        }
        throw new CompletionException(cause);
    }

    private static byte[] error(int code, String message) {
        return Json.bytes(
                JsonNodeFactory.instance.objectNode().put("error_code", code).put("message", message));
    }
}
