/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * One row of the table of routes.
 *
 * @param query names of the query parameters that it understands; any other is refused
 * @param handler answers
 * @param foreignErrors the error format of an API that another project defines; see {@link #foreign}
 */
public record Endpoint(
        HttpMethod method,
        PathTemplate path,
        List<String> query,
        Right right,
        Handler handler,
        Optional<Function<Problem, HttpResponse>> foreignErrors) {
    /** Answers one request. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Called on a thread that must not block. What goes wrong is a {@link ProblemException}, thrown or in the stage; anything else is a bug, and told
         * as such.
         */
        CompletionStage<HttpResponse> handle(Exchange exchange);
    }

    public static Endpoint of(HttpMethod method, String path, Right right, Handler handler) {
        return new Endpoint(method, PathTemplate.of(path), List.of(), right, handler, Optional.empty());
    }

    /** The same, with query parameters. */
    public Endpoint with(String... parameters) {
        return new Endpoint(method, path, List.of(parameters), right, handler, foreignErrors);
    }

    /**
     * The same, as a part of an API that another project defines. Its clients expect their own format for errors, and
     * their own rules for the query, which is therefore left to the handler.
     */
    public Endpoint foreign(Function<Problem, HttpResponse> errors) {
        return new Endpoint(method, path, query, right, handler, Optional.of(errors));
    }

    /** The same, with another handler. */
    public Endpoint handledBy(Handler other) {
        return new Endpoint(method, path, query, right, other, foreignErrors);
    }

    /** The method and path, as in {@code GET /v1/topics}. */
    public String name() {
        return method.value() + " " + path;
    }
}
