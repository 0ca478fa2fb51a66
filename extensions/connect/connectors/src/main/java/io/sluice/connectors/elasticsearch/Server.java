/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.connectors.Json;
import io.sluice.connectors.Messages;
import io.sluice.connectors.Settings;
import io.sluice.connectors.WrongSetting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** The two requests that the sink sends. */
final class Server {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** Above the minute for which the server waits for a shard. */
    private static final Duration BULK_TIMEOUT = Duration.ofSeconds(90);

    private static final String BULK = "/_bulk?filter_path=items.*.status,items.*.error";

    private final Settings settings;
    private final String address;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .build();

    Server(Settings settings) {
        this.settings = settings;
        address = address(settings.url());
    }

    /** Throws {@link WrongSetting} unless Elasticsearch answers and accepts the login. */
    void check() {
        HttpResponse<String> response;
        try {
            response = send(HttpRequest.newBuilder(URI.create(address + "/")).timeout(CONNECT_TIMEOUT));
        } catch (RetriableException e) {
            throw new WrongSetting(Settings.URL, e.getMessage());
        }
        // A user who may only write gets 403 here.
        boolean known = Json.read(response.body()) instanceof Map<?, ?> body
                && body.containsKey(response.statusCode() == 403 ? "error" : "cluster_name");
        if (!known) {
            throw new WrongSetting(Settings.URL, unexpected(response) + ". Is this the address of its HTTP port?");
        }
    }

    /** Returns an outcome for each action, or none if the request is too large. */
    List<Outcome> bulk(List<Action> actions) {
        var body = new ByteArrayOutputStream();
        actions.forEach(action -> body.writeBytes(action.lines()));
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create(address + BULK))
                .timeout(BULK_TIMEOUT)
                .header("Content-Type", "application/x-ndjson")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray())));
        if (response.statusCode() == 413) {
            return List.of();
        } else if (Outcome.isRetriable(response.statusCode())) {
            throw new RetriableException(unexpected(response));
        } else if (Json.read(response.body()) instanceof Map<?, ?> answer
                && answer.get("items") instanceof List<?> items
                && items.size() == actions.size()) {
            return items.stream()
                    .map(item -> Outcome.of((Map<?, ?>) onlyValue((Map<?, ?>) item)))
                    .toList();
        }
        throw new ConnectException(unexpected(response));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        if (!settings.user().isEmpty()) {
            byte[] login = (settings.user() + ":" + settings.password()).getBytes(UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        }
        try {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() == 401) {
                throw new WrongSetting(
                        Settings.PASSWORD,
                        settings.user().isEmpty()
                                ? "Elasticsearch needs a login: set connection.user and connection.password"
                                : "Elasticsearch refuses the password of the user " + settings.user());
            }
            return response;
        } catch (IOException e) {
            throw new RetriableException("Cannot reach Elasticsearch at " + address + ": " + Messages.rootCause(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException(e);
        }
    }

    private String unexpected(HttpResponse<String> response) {
        String reason =
                Json.read(response.body()) instanceof Map<?, ?> body && body.get("error") instanceof Map<?, ?> error
                        ? ": " + Outcome.reason(error)
                        : ", but not as Elasticsearch does";
        return address + " answers with the status " + response.statusCode() + reason;
    }

    private static Object onlyValue(Map<?, ?> item) {
        return item.values().iterator().next();
    }

    /** The result is printed in errors, so it must not hold a password. */
    private static String address(String url) {
        if (url.contains("@")) {
            throw new WrongSetting(
                    Settings.URL, "Put the login into connection.user and connection.password, not before the host");
        }
        var wrong = new WrongSetting(Settings.URL, "The address must have the form http://HOST:PORT or https://...");
        try {
            var uri = new URI(url);
            if (!url.matches("https?://[^?#]+") || uri.getHost() == null || uri.getPort() > 65_535) {
                throw wrong;
            }
        } catch (URISyntaxException e) {
            throw wrong;
        }
        return url.replaceFirst("/+$", "");
    }
}
