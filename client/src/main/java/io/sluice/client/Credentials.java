/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * How a client logs in. The methods call the application's functions, so they may block or throw.
 *
 * @param authorization supplies the header of that name; null for none
 * @param tickets supplies tickets; null if the client requests them from the node itself
 * @param grants supplies grants, which replace the other two; null for none
 */
record Credentials(
        Map<String, String> fixedHeaders,
        Supplier<String> authorization,
        Supplier<String> tickets,
        Supplier<String> grants) {
    /** A grant may expire or be revoked on its way, so a 401 is final only after this many in a row. */
    static final int GRANT_ATTEMPTS = 3;

    private static final Pattern GRANT = Pattern.compile("sluice-grant\\.[\\w.-]+");

    boolean usesGrants() {
        return grants != null;
    }

    /** Throws {@link SluiceException#NO_GRANT} if another call may help, and else {@link SluiceException#REFUSED}. */
    private String grant() {
        String grant;
        try {
            grant = grants.get();
        } catch (RuntimeException e) {
            var failure = new SluiceException(SluiceException.NO_GRANT, "the grant function failed: " + e);
            failure.initCause(e);
            throw failure;
        }
        if (grant == null) {
            throw new SluiceException(SluiceException.REFUSED, "the grant function returned null");
        } else if (!GRANT.matcher(grant).matches()) {
            throw new SluiceException(SluiceException.NO_GRANT, "the grant function did not return a grant");
        }
        return grant;
    }

    /** The headers of a handshake or request. */
    Map<String, String> headers() {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(fixedHeaders);
        if (usesGrants()) {
            headers.put("Authorization", "Bearer " + grant());
        } else if (authorization != null) {
            headers.put("Authorization", authorization.get());
        }
        return headers;
    }

    /** A ticket that extends the session of a WebSocket. */
    CompletableFuture<String> ticket(URI socket, HttpClient http, Duration timeout) {
        if (usesGrants()) {
            return CompletableFuture.completedFuture(grant());
        } else if (tickets != null) {
            return CompletableFuture.completedFuture(tickets.get());
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(NodeAddress.http(socket, "/v1/tickets"))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.noBody());
        headers().forEach(request::header);
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> {
                    if (JsonText.parse(response.body()).get("ticket") instanceof String ticket) {
                        return ticket;
                    }
                    throw new SluiceException(SluiceException.REFUSED, "no ticket: HTTP " + response.statusCode());
                });
    }

    @Override
    public String toString() {
        return "[hidden]";
    }
}
