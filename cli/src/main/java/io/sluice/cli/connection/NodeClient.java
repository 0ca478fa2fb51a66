/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;

/** JSON calls to a node, for which every failure is a {@link CommandFailure} of one line. */
public class NodeClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final BodyHandler<String> TEXT = HttpResponse.BodyHandlers.ofString(UTF_8);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Endpoint node;
    private final Duration held;

    /** @param held how long the node may hold a request beyond the timeout */
    public NodeClient(Endpoint node, Duration held) {
        this.node = node;
        this.held = held;
    }

    /** Any text as one segment of a path. */
    public static String segment(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    /** The body of the answer. */
    public JsonNode get(String path) {
        return call("GET", path, null);
    }

    /** The same, or nothing if the answer is 404. */
    public Optional<JsonNode> find(String path) {
        return ifFound("GET", path);
    }

    /** A call without a body, for which 404 is no failure. */
    public Optional<JsonNode> ifFound(String method, String path) {
        HttpResponse<String> response = settled(method, path, null);
        return response.statusCode() == 404 ? Optional.empty() : Optional.of(result(response));
    }

    /**
     * The body of the answer; a missing node if it has none.
     *
     * @param body maps, lists and text; null for none
     */
    public JsonNode call(String method, String path, Object body) {
        return result(settled(method, path, body));
    }

    /** Only the status of the answer, for a call that may be refused. */
    public int status(String method, String path, Object body) {
        return settled(method, path, body).statusCode();
    }

    /** Asks again and again until the answer is true, for as long as {@code --timeout} allows. Returns the last answer. */
    public boolean await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout().toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return true;
    }

    /** What {@code --timeout} allows. */
    public Duration timeout() {
        return node.timeout();
    }

    /** Through a tunnel or a mapped port, the address that a node names may belong to another cluster on this machine. */
    void requireCluster(String id) {
        HttpResponse<String> response = send(request("GET", "/v1/cluster", null), TEXT);
        if (response.statusCode() != 403
                && !id.equals(result(response).path("id").asText())) {
            throw CommandFailure.failed(node + " belongs to another cluster; --http URL names the right address");
        }
    }

    private HttpResponse<String> settled(String method, String path, Object body) {
        return settled(request(method, path, body), TEXT);
    }

    /** The answer that is no reason to ask again. */
    protected final HttpResponse<String> settled(HttpRequest.Builder request, BodyHandler<String> handler) {
        HttpResponse<String> response = send(request, handler);
        // From here, because the node may have held the first request for the whole time.
        long deadline = System.nanoTime() + timeout().toNanos();
        while (isRetriable(response) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            response = send(request, handler);
        }
        return response;
    }

    /** Whether to repeat the call, for as long as the timeout allows. */
    protected boolean isRetriable(HttpResponse<String> response) {
        boolean isIdempotent = response.request().method().equals("PUT");
        return (response.statusCode() == 503 || (response.statusCode() == 504 && isIdempotent))
                && response.headers().firstValue("Retry-After").isPresent();
    }

    protected final HttpRequest.Builder request(String method, String path, Object body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.address() + path))
                .timeout(timeout().plus(held))
                .header("Accept", "application/json")
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(
                                        JSON.valueToTree(body).toString()));
        node.authorization().ifPresent(value -> request.header("Authorization", value));
        return request;
    }

    private HttpResponse<String> send(HttpRequest.Builder request, BodyHandler<String> handler) {
        try {
            return node.http().send(request.build(), handler);
        } catch (ConnectException | HttpConnectTimeoutException e) {
            throw CommandFailure.failed("cannot reach " + node + "; --http URL names another address", e);
        } catch (HttpTimeoutException e) {
            throw CommandFailure.failed("no answer from " + node + " in time; --timeout sets how long to wait", e);
        } catch (SSLException e) {
            throw CommandFailure.failed(
                    "TLS handshake with " + node + " failed: " + Connection.reason(e)
                            + "; check the ssl settings in --client-config",
                    e);
        } catch (IOException e) {
            throw CommandFailure.failed("the connection to " + node + " broke: " + Connection.reason(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("interrupted", e);
        }
    }

    /** The body of a success. */
    protected JsonNode result(HttpResponse<String> response) {
        JsonNode body = parse(response.body());
        boolean hasNoContent = response.statusCode() != 200 && response.body().isBlank();
        if (response.statusCode() / 100 == 2 && (hasNoContent || !body.isMissingNode())) {
            return body;
        }
        // The node answers with a problem document, and Connect and the registry with a message.
        String reason = body.path("detail").asText(body.path("message").asText(""));
        if (reason.isEmpty()) {
            reason = node + " answered " + response.statusCode() + ", and not as a node of Sluice does";
        }
        throw CommandFailure.failed(
                response.statusCode() == 401 ? "not logged in (see --client-config): " + reason : reason);
    }

    /** A missing node if the text is not JSON. */
    protected static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
