/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** One HTTP request, such as that of a {@link TransactionalWriter}. It is sent to the nodes in turn until it succeeds or fails permanently. */
final class RestRequest {
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;

    /** Temporary errors of nodes and proxies. */
    private static final Set<Integer> RETRIABLE = Set.of(408, 429, 502, 503, 504);

    private final ClientSettings settings;
    private final ConnectionPlan plan;
    private final String path;
    private final Map<String, Object> body;
    private final CompletableFuture<Map<String, Object>> result = new CompletableFuture<>();
    private int failedGrants;

    /**
     * A request that is not sent yet.
     *
     * @param plan used by one request at a time
     * @param body of a POST; empty for a GET
     */
    RestRequest(ClientSettings settings, ConnectionPlan plan, String path, Map<String, Object> body) {
        this.settings = settings;
        this.plan = plan;
        this.path = path;
        this.body = new LinkedHashMap<>(body);
    }

    /** The answer. Completing it from outside stops the retries. */
    CompletableFuture<Map<String, Object>> result() {
        return result;
    }

    void send() {
        if (result.isDone()) {
            return;
        }
        CompletableFuture.supplyAsync(this::request, settings.executor())
                .thenCompose(request -> settings.http()
                        .sendAsync(request, BodyHandlers.ofString())
                        // The request's own timeout does not cover the body of the response.
                        .orTimeout(settings.silence().toMillis(), TimeUnit.MILLISECONDS)
                        .handleAsync(this::received, settings.executor()))
                .exceptionally(failure -> {
                    if (failure.getCause() instanceof SluiceException cause
                            && cause.code().equals(SluiceException.NO_GRANT)
                            && tryAnotherGrant()) {
                        retry(cause);
                    } else {
                        result.completeExceptionally(failure);
                    }
                    return null;
                });
    }

    private HttpRequest request() {
        HttpRequest.Builder request = HttpRequest.newBuilder(NodeAddress.http(plan.current(), path))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(settings.silence());
        settings.credentials().headers().forEach(request::header);
        if (!body.isEmpty()) {
            request.POST(BodyPublishers.ofString(JsonText.of(body))).setHeader("Content-Type", "application/json");
        }
        return request.build();
    }

    private Void received(HttpResponse<String> response, Throwable failure) {
        if (failure != null) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            retry(new SluiceException(
                    SluiceException.CONNECTION_LOST,
                    "no answer from " + plan.current().getAuthority() + ": " + cause));
            return null;
        }
        Map<String, Object> answer = parse(response.body());
        if (response.statusCode() == OK) {
            plan.succeeded();
            result.complete(answer);
        } else if (RETRIABLE.contains(response.statusCode())
                || (response.statusCode() == UNAUTHORIZED && tryAnotherGrant())) {
            // A new token proves that the attempt was aborted. Until then the old one protects against a second commit.
            body.computeIfPresent(TransactionJson.TOKEN, answer::getOrDefault);
            retry(TransactionJson.error(response.statusCode(), answer));
        } else {
            result.completeExceptionally(TransactionJson.error(response.statusCode(), answer));
        }
        return null;
    }

    private boolean tryAnotherGrant() {
        return settings.credentials().usesGrants() && ++failedGrants < Credentials.GRANT_ATTEMPTS;
    }

    private static Map<String, Object> parse(String text) {
        try {
            return JsonText.parse(text);
        } catch (IllegalArgumentException notJson) {
            return Map.of();
        }
    }

    private void retry(SluiceException reason) {
        plan.failed()
                .ifPresentOrElse(
                        delay -> CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS, settings.executor())
                                .execute(this::send),
                        () -> result.completeExceptionally(reason));
    }
}
