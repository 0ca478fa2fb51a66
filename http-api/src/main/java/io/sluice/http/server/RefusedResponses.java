/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.security.audit.RefusalLog;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Logs the responses that refuse a request. A line has no query, header or body, because these may be secret. */
final class RefusedResponses {
    /** The problem behind a response. Those of other projects' APIs and of other nodes may lack it. */
    static final AttributeKey<Problem> PROBLEM = AttributeKey.create("problem", Problem.class);

    /** Without a problem, these mean a login, a lookup, a redirect, or a node or an engine that is not ready. */
    private static final Set<Integer> ROUTINE = Set.of(401, 404, 421, 501, 503);

    /** The variables of a path that are shown. Others may be tokens. */
    private static final Set<String> NAMES = Set.of("topic", "group", "subject", "connector");

    private final List<Endpoint> endpoints;
    private final RefusalLog log;

    RefusedResponses(List<Endpoint> endpoints, RefusalLog log) {
        this.endpoints = endpoints;
        this.log = log;
    }

    void log(HttpRequest request, HttpResponse response) {
        int status = response.status().intValue();
        if (status < 400) {
            return;
        }
        Optional<Problem> problem = response.getAttribute(PROBLEM);
        if (problem.map(known -> isRoutine(request, known.kind())).orElse(ROUTINE.contains(status))) {
            return;
        }
        List<String> path = new ArrayList<>();
        request.getUri().pathSegments().forEach(path::add);
        Optional<Endpoint> endpoint = endpoints.stream()
                .filter(each -> each.method().equals(request.method())
                        && each.path().match(path).isPresent())
                .findFirst();
        String route = endpoint.map(Endpoint::name).orElse("an HTTP request");
        log.warn(
                List.of(route, status, problem.map(Problem::kind)),
                () -> "Refusing " + route
                        + endpoint.map(known -> names(known, path)).orElse("") + " from "
                        + address(request) + " with " + status
                        + problem.map(known -> " " + known.forLog()).orElse(""));
    }

    /** A missing topic refuses a write. For any other request, 404 is the answer to a lookup. */
    private static boolean isRoutine(HttpRequest request, ProblemKind kind) {
        return (kind == ProblemKind.UNKNOWN_TOPIC || kind == ProblemKind.UNKNOWN_PARTITION)
                ? !request.method().equals(HttpMethods.POST)
                : kind.isRoutine() || kind.status() == 404;
    }

    private static String names(Endpoint endpoint, List<String> path) {
        return endpoint.path().match(path).orElseThrow().entrySet().stream()
                .filter(variable -> NAMES.contains(variable.getKey()))
                .map(variable -> " " + variable.getKey() + "=" + Problem.quoted(variable.getValue()))
                .collect(Collectors.joining());
    }

    private static String address(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(RemoteAddress::getAddress)
                .map(InetAddress::getHostAddress)
                .orElse("an unknown address");
    }
}
