/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.scaladsl.model.IllegalUriException;
import akka.japi.Pair;
import io.sluice.http.auth.Authenticator;
import io.sluice.http.record.ProduceProblems;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.HeaderLines;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Peer;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.SubjectLimits;
import io.sluice.http.stream.EventSources;
import io.sluice.log.batch.NativeLibraryException;
import io.sluice.node.produce.ProduceException;
import io.sluice.security.quota.QuotaType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a request to its endpoint. Whatever goes wrong on the way, or there, becomes a problem document; a bug costs its own request and a line in the
 * log. A HEAD is a GET whose body is not sent.
 */
final class Router {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    private static final String HEALTH = "health";
    private static final List<String> PRECONDITIONS = List.of("If-Match", "If-None-Match", "If-Unmodified-Since");

    private final List<Endpoint> endpoints;
    private final HttpMetrics metrics;
    private final RefusedResponses refusals;
    private final Predicate<String> hosts;
    private final ForeignPages pages;
    private final Authenticator authenticator;
    private final HeldAnswers answers;
    private final Function<HttpRequest, CompletionStage<Void>> discard;

    /**
     * @param hosts whether the node may be called so: the header {@code Host}, or null
     * @param discard gets rid of what is left of a request's body, and never fails: many clients read no response before they have sent all
     */
    Router(
            List<Endpoint> endpoints,
            HttpMetrics metrics,
            Predicate<String> hosts,
            ForeignPages pages,
            Authenticator authenticator,
            HeldAnswers answers,
            Function<HttpRequest, CompletionStage<Void>> discard) {
        this.endpoints = List.copyOf(endpoints);
        this.hosts = hosts;
        this.pages = pages;
        this.authenticator = authenticator;
        this.metrics = metrics;
        this.refusals = new RefusedResponses(this.endpoints, metrics.log);
        this.answers = answers;
        this.discard = discard;
    }

    /** Never fails. */
    CompletionStage<HttpResponse> handle(Peer peer, HttpRequest request) {
        return answer(
                        request,
                        document(request),
                        () -> route(peer, request).thenApply(done -> answers.hold(peer, request, done)))
                .thenApply(done -> pages.allow(request, EventSources.keep(request, counted(request, done))));
    }

    private static Function<Problem, HttpResponse> document(HttpRequest request) {
        return problem -> Answers.problem(problem, PathPrefix.path(request));
    }

    /** Turns any failure into a response in the given format. */
    private CompletionStage<HttpResponse> answer(
            HttpRequest request, Function<Problem, HttpResponse> format, Supplier<CompletionStage<HttpResponse>> work) {
        CompletionStage<HttpResponse> response;
        try {
            response = work.get();
        } catch (RuntimeException | Error e) {
            response = CompletableFuture.failedFuture(e);
        }
        return response.handle((done, failure) -> failure == null
                        ? CompletableFuture.completedFuture(done)
                        : discard.apply(request).thenApply(nothing -> {
                            Problem problem = problem(request, failure);
                            return format.apply(problem).addAttribute(RefusedResponses.PROBLEM, problem);
                        }))
                .thenCompose(stage -> stage);
    }

    private HttpResponse counted(HttpRequest request, HttpResponse response) {
        refusals.log(request, response);
        metrics.responded(response.status().intValue());
        return response;
    }

    private CompletionStage<HttpResponse> route(Peer peer, HttpRequest request) {
        List<String> path = new ArrayList<>();
        request.getUri().pathSegments().forEach(path::add);
        checkHost(path, request);
        HeaderLines.requireNoContradiction(request);
        if (ForeignPages.isPreflight(request)) {
            return CompletableFuture.completedFuture(pages.preflight(request));
        }
        pages.check(request);
        HttpMethod method = request.method().equals(HttpMethods.HEAD) ? HttpMethods.GET : request.method();
        if (!method.equals(HttpMethods.GET)) {
            refusePreconditions(request);
        }
        TreeSet<String> allowed = new TreeSet<>();
        for (Endpoint endpoint : endpoints) {
            Optional<Map<String, String>> variables = endpoint.path().match(path);
            if (variables.isPresent() && endpoint.method().equals(method)) {
                Map<String, String> query = endpoint.foreignErrors().isPresent() ? Map.of() : query(request, endpoint);
                Exchange exchange = new Exchange(request, peer, variables.get(), query);
                return endpoint.right().needsLogin()
                        ? guarded(endpoint, exchange)
                        : endpoint.handler().handle(exchange);
            } else if (variables.isPresent()) {
                allowed.add(endpoint.method().value());
            }
        }
        return discard.apply(request)
                .thenApply(nothing ->
                        allowed.isEmpty() ? nothingHere(request) : wrongMethod(request, String.join(", ", allowed)));
    }

    /** The status is not 412, because a client would then read the resource and try again for ever. */
    private static void refusePreconditions(HttpRequest request) {
        for (String name : PRECONDITIONS) {
            if (request.getHeader(name).isPresent()) {
                throw bad("Sluice does not check the header " + name + ", so nothing was changed: leave it out.");
            }
        }
    }

    private CompletionStage<HttpResponse> guarded(Endpoint endpoint, Exchange exchange) {
        return answer(
                        exchange.request(),
                        errors(endpoint, exchange),
                        () -> authenticator
                                .authenticate(endpoint, exchange)
                                .thenApply(exchange::from)
                                .thenCompose(known -> answer(
                                        known.request(), errors(endpoint, known), () -> authorized(endpoint, known))))
                .thenApply(response -> authenticator.finish(exchange.request(), response));
    }

    private static Function<Problem, HttpResponse> errors(Endpoint endpoint, Exchange exchange) {
        return endpoint.foreignErrors().orElseGet(() -> document(exchange.request()));
    }

    private static CompletionStage<HttpResponse> authorized(Endpoint endpoint, Exchange exchange) {
        if (exchange.caller().grant().isPresent() && !endpoint.right().acceptsGrant()) {
            throw exchange.caller().forbidden("A grant does not allow " + endpoint.name() + ".");
        }
        endpoint.right().check().accept(exchange);
        exchange.caller().requireQuota(QuotaType.REQUEST);
        return CompletableFuture.completedFuture(exchange)
                .thenComposeAsync(
                        SubjectLimits.connection(endpoint.handler())::handle,
                        exchange.caller().timed(Runnable::run));
    }

    /** Probes are answered under any name: load balancers have their own, and there is nothing to be learnt. */
    private void checkHost(List<String> path, HttpRequest request) {
        String host = request.getHeader("Host").map(HttpHeader::value).orElse(null);
        if (!hosts.test(host) && (path.isEmpty() || !path.get(0).equals(HEALTH))) {
            metrics.hostsRefused.increment();
            throw Problem.of(
                            ProblemKind.UNKNOWN_HOST,
                            "This node does not accept the host name " + Problem.quoted(host)
                                    + ": to allow it, add it to sluice.http.hosts.")
                    .asException();
        }
    }

    private static HttpResponse nothingHere(HttpRequest request) {
        String path = PathPrefix.path(request);
        return Answers.problem(
                Problem.of(ProblemKind.NOTHING_HERE, "Nothing was found at " + Problem.quoted(path) + "."), path);
    }

    private static HttpResponse wrongMethod(HttpRequest request, String allowed) {
        Problem problem = Problem.of(
                ProblemKind.WRONG_METHOD,
                "The method must be one of " + allowed + ", not "
                        + request.method().value() + ".");
        return Answers.problem(problem, PathPrefix.path(request)).addHeader(RawHeader.create("Allow", allowed));
    }

    private static Map<String, String> query(HttpRequest request, Endpoint endpoint) {
        List<Pair<String, String>> given;
        try {
            given = request.getUri().query().toList();
        } catch (IllegalUriException e) {
            throw bad("The query of the URI is invalid: it must be name=value&...");
        }
        Map<String, String> query = new HashMap<>();
        for (Pair<String, String> parameter : given) {
            String name = parameter.first();
            if (!endpoint.query().contains(name)) {
                throw bad(unknown(name, endpoint.query()));
            }
            if (query.put(name, parameter.second()) != null) {
                throw bad("The parameter " + name + " is given more than once.");
            }
        }
        return query;
    }

    private static ProblemException bad(String sentence) {
        return Problem.of(ProblemKind.BAD_PARAMETER, sentence).asException();
    }

    private static String unknown(String name, List<String> known) {
        return "Unknown parameter " + Problem.quoted(name) + "; "
                + (known.isEmpty() ? "none is allowed here." : "allowed here: " + String.join(", ", known) + ".");
    }

    private Problem problem(HttpRequest request, Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof ProblemException told) {
            return told.problem();
        }
        if (cause instanceof ProduceException refused) {
            return ProduceProblems.of(refused);
        }
        if (cause instanceof RejectedExecutionException) {
            return Problem.of(
                    ProblemKind.BUSY, "Too many requests are waiting for the disk of this node: retry later.");
        }
        if (cause instanceof NativeLibraryException missing) {
            return Problem.of(ProblemKind.INTERNAL, "This node " + missing.getMessage() + ".");
        }
        metrics.failures.increment();
        if (metrics.log.isDue(cause.getClass())) {
            LOG.error("{} {} failed", request.method().value(), PathPrefix.path(request), cause);
        }
        return Problem.of(ProblemKind.INTERNAL, "The request failed because of a bug; see the node's log.");
    }
}
