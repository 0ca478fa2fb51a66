/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.deploy.command.CommandFailure;
import io.sluice.deploy.command.Connection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * JSON calls to a node, for which every failure is a {@link CommandFailure} of one line. A call is repeated while the worker starts or the workers
 * rebalance. {@link ConnectOptions#client} makes one.
 */
public final class ConnectClient {
    /** Where connectors are created. */
    public static final String CONNECTORS = "/connect/connectors";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** A node holds a request for this long while its worker starts. */
    private static final Duration WORKER_START = Duration.ofSeconds(30);

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[[0:]+1]");

    private final URI node;
    private final HttpClient http;
    private final Optional<String> authorization;
    private final Duration timeout;

    ConnectClient(URI node, HttpLogin login, Duration timeout) {
        this.node = node;
        this.timeout = timeout;
        authorization = login.authorization();
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        if (node.getScheme().equals("https")) {
            builder.sslContext(login.tls());
        } else if (authorization.isPresent() && !isLoopback(node)) {
            throw CommandFailure.failed("the login would go to " + node + " unencrypted; the node needs HTTPS");
        }
        http = builder.build();
    }

    static boolean isLoopback(URI address) {
        return LOOPBACK.matcher(String.valueOf(address.getHost())).matches();
    }

    /** The path of a connector, such as {@code /connect/connectors/shop}. */
    public static String connector(String name) {
        return CONNECTORS + "/" + segment(name);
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
        HttpResponse<String> response = settled("GET", path, null);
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
    int status(String method, String path, Object body) {
        return settled(method, path, body).statusCode();
    }

    /** Asks again and again until the answer is true, for as long as {@code --timeout} allows. Returns the last answer. */
    public boolean await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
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
        return timeout;
    }

    /** Through a tunnel or a mapped port, the address that a node names may belong to another cluster on this machine. */
    void requireCluster(String id) {
        HttpResponse<String> response = send("GET", "/v1/cluster", null);
        if (response.statusCode() != 403
                && !id.equals(result(response).path("id").asText())) {
            throw CommandFailure.failed(node + " belongs to another cluster; --http URL names the right address");
        }
    }

    private HttpResponse<String> settled(String method, String path, Object body) {
        HttpResponse<String> response = send(method, path, body);
        // From here, because a slow start of the worker can use up the whole time in the first request.
        long deadline = System.nanoTime() + timeout.toNanos();
        while (isRetriable(response) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            response = send(method, path, body);
        }
        return response;
    }

    /** Connect answers 409 during a rebalance, and also for a name that is taken. */
    private static boolean isRetriable(HttpResponse<String> response) {
        return response.statusCode() == 503
                ? response.headers().firstValue("Retry-After").isPresent()
                : response.statusCode() == 409 && response.body().contains("Cannot complete request");
    }

    private HttpResponse<String> send(String method, String path, Object body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + path))
                .timeout(timeout.plus(WORKER_START))
                .header("Accept", "application/json")
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(
                                        JSON.valueToTree(body).toString()));
        authorization.ifPresent(value -> request.header("Authorization", value));
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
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

    private JsonNode result(HttpResponse<String> response) {
        JsonNode body = parse(response.body());
        if (response.statusCode() / 100 == 2 && (response.body().isBlank() || !body.isMissingNode())) {
            return body;
        }
        // The node answers with a problem document, and Connect with a format of its own.
        String reason = body.path("detail").asText(body.path("message").asText(""));
        if (reason.isEmpty()) {
            reason = node + " answered " + response.statusCode() + ", and not as a node of Sluice does";
        }
        throw CommandFailure.failed(
                response.statusCode() == 401 ? "not logged in (see --client-config): " + reason : reason);
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
