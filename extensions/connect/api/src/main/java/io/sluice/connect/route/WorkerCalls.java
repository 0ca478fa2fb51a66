/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.Uri;
import akka.http.scaladsl.model.IllegalUriException;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.engine.proxy.EngineProxy;
import io.sluice.engine.proxy.EngineProxy.Answer;
import io.sluice.engine.proxy.EngineProxy.IfStopped;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Asks the worker on behalf of one client. It builds each request anew, so that the worker can't read another route or
 * query in it than the one whose right was checked.
 */
record WorkerCalls(EngineProxy proxy, Exchange exchange) {
    /** The client's request without {@code /connect}, and without a body. */
    CompletionStage<Answer> same(IfStopped ifStopped) {
        return call(sameRequest(), ifStopped);
    }

    CompletionStage<Answer> sameWith(JsonNode body) {
        return call(sameRequest().withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(body)), IfStopped.START);
    }

    CompletionStage<Answer> get(String... segments) {
        return call(HttpRequest.create().withUri(uri(List.of(segments))), IfStopped.START);
    }

    Query query() {
        try {
            return exchange.request().getUri().query();
        } catch (IllegalUriException e) {
            throw Problem.of(ProblemKind.BAD_PARAMETER, "The query of the URI is invalid: it must be name=value&...")
                    .asException();
        }
    }

    private HttpRequest sameRequest() {
        List<String> segments = new ArrayList<>();
        exchange.request().getUri().pathSegments().forEach(segments::add);
        HttpRequest request = HttpRequest.create()
                .withUri(uri(segments.subList(1, segments.size())).query(query()));
        return exchange.request().method().isSafe()
                ? request
                : request.withMethod(exchange.request().method());
    }

    /** Whether a name can be one segment of a path. The worker's server drops what follows a semicolon. */
    static boolean fitsPath(String name) {
        return !name.isEmpty() && !name.contains(";") && !name.equals(".") && !name.equals("..");
    }

    static Uri uri(List<String> segments) {
        Uri uri = Uri.EMPTY;
        for (String segment : segments) {
            if (!fitsPath(segment)) {
                throw Problem.of(
                                ProblemKind.BAD_PARAMETER,
                                "The name " + Problem.quoted(segment) + " can't be a part of a path: choose another.")
                        .asException();
            }
            uri = uri.addPathSegment(segment);
        }
        return segments.isEmpty() ? Uri.create("/") : uri;
    }

    private CompletionStage<Answer> call(HttpRequest request, IfStopped ifStopped) {
        return proxy.call(request, exchange.caller().identity().principal(), ifStopped);
    }
}
