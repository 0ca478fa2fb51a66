/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.connectors.ForeignSettings;
import io.sluice.connectors.Json;
import io.sluice.connectors.Messages;
import io.sluice.connectors.Settings;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.WrongSetting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** The connection to the server. After a failure, the next request goes to the next of its addresses. */
final class Server {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** Above the minute for which the server waits for a shard. */
    private static final Duration BULK_TIMEOUT = Duration.ofSeconds(90);

    private static final String BULK = "/_bulk?filter_path=items.*.status,items.*.error";

    /** The body is empty unless it is a JSON object. */
    record Answer(int status, Map<?, ?> body) {
        boolean isOk() {
            return status / 100 == 2;
        }
    }

    private final List<String> addresses;
    private final String user;
    private final String password;
    private final boolean compresses;
    private final Duration bulkTimeout;
    private final HttpClient client;
    private String address;

    Server(Settings settings) {
        var given = new ForeignSettings(settings);
        boolean tls =
                given.choice("plaintext|ssl", "", "elastic.security.protocol").equals("ssl")
                        || settings.url().contains("https://");
        addresses = Stream.of(settings.url().split(",", -1))
                .map(String::strip)
                .map(url -> given.isConfluent() && !url.contains("://") ? "http://" + url : url)
                .map(url -> address(tls ? url.replaceFirst("^http:", "https:") : url))
                .distinct()
                .toList();
        address = addresses.get(0);
        user = settings.rules().readsForeignSettings()
                ? given.text(Settings.USER, "connection.username")
                : settings.user();
        password = settings.password();
        compresses = given.flag("connection.compression", false);
        bulkTimeout = timeout(given, "read.timeout.ms", BULK_TIMEOUT);
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout(given, "connection.timeout.ms", CONNECT_TIMEOUT))
                .build();
    }

    /** Throws {@link WrongSetting} unless Elasticsearch answers and accepts the login. */
    void check() {
        HttpResponse<String> response = null;
        for (int attempt = 1; response == null; attempt++) {
            try {
                response =
                        send(HttpRequest.newBuilder(URI.create(address + "/")).timeout(CONNECT_TIMEOUT));
            } catch (RetriableException e) {
                if (attempt == addresses.size()) {
                    throw new WrongSetting(Settings.URL, e.getMessage());
                }
            }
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
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + BULK))
                .timeout(bulkTimeout)
                .header("Content-Type", "application/x-ndjson")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body(actions)));
        HttpResponse<String> response = send(compresses ? request.header("Content-Encoding", "gzip") : request);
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
        throw new TableProblem(unexpected(response));
    }

    /** Throws a {@link RetriableException} for an overload, and returns any other answer. */
    Answer call(String method, String path, String json) {
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create(address + path))
                .timeout(CONNECT_TIMEOUT)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json)));
        if (Outcome.isRetriable(response.statusCode())) {
            throw new RetriableException(unexpected(response));
        }
        return new Answer(
                response.statusCode(), Json.read(response.body()) instanceof Map<?, ?> body ? body : Map.of());
    }

    /** Leaves a mapping of the user or of a template alone. If the index cannot be created, the next write says why. */
    void provideMapping(String index, Map<String, ?> mapping) {
        String path = path(index);
        call("PUT", path, "{}");
        Answer answer = call("GET", path + "/_mapping", "");
        if (answer.body().get(index) instanceof Map<?, ?> found && Map.of().equals(found.get("mappings"))) {
            answer = call("PUT", path + "/_mapping", Json.write(mapping));
        }
        if (answer.status() != 404 && answer.body().get("error") instanceof Map<?, ?> error && !answer.isOk()) {
            throw new TableProblem("Give the index " + index
                    + " a mapping, or set schema.ignore=true. The sink cannot: " + Outcome.reason(error));
        }
    }

    /** A write would create an index under the name of a missing alias or data stream. */
    void requireTarget(String index) {
        if (call("GET", path(index) + "/_settings", "").status() == 404) {
            throw new TableProblem("Create " + index + ". With external.resource.usage, the sink creates no target");
        }
    }

    /** Empty if there is none, or if this user or this kind of target cannot read a document by its id. */
    Map<?, ?> document(String index, String id) {
        Answer answer = call("POST", path(index) + "/_mget", Json.write(Map.of("ids", List.of(id))));
        Map<?, ?> found = answer.body().get("docs") instanceof List<?> all ? (Map<?, ?>) all.get(0) : answer.body();
        if (found.get("error") instanceof Map<?, ?> error
                && !String.valueOf(error.get("type"))
                        .matches("(index_not_found|illegal_argument|security)_exception")) {
            throw new TableProblem(
                    "The sink waits until it can read the index " + index + ": " + Outcome.reason(error));
        }
        return found.get("_source") instanceof Map<?, ?> source ? source : Map.of();
    }

    /** False also if the user may not ask. */
    boolean isDataStream(String index) {
        return call("GET", "/_data_stream" + path(index), "").body().get("data_streams") instanceof List<?> found
                && !found.isEmpty();
    }

    /** A name such as {@code _all} would mean something else in a path. */
    private static String path(String index) {
        if (!IndexNames.isValid(index)) {
            throw new TableProblem("An index cannot have the name " + index + ". Set \"index\"");
        }
        return "/" + URLEncoder.encode(index, UTF_8);
    }

    private byte[] body(List<Action> actions) {
        var body = new ByteArrayOutputStream();
        try (var out = compresses ? new GZIPOutputStream(body) : body) {
            for (Action action : actions) {
                out.write(action.lines());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return body.toByteArray();
    }

    private static Duration timeout(ForeignSettings given, String setting, Duration fallback) {
        int millis = given.number(0, setting);
        return millis == 0 ? fallback : Duration.ofMillis(millis);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        if (!user.isEmpty()) {
            byte[] login = (user + ":" + password).getBytes(UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        }
        try {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() == 401) {
                throw new WrongSetting(
                        Settings.PASSWORD,
                        user.isEmpty()
                                ? "Elasticsearch needs a login: set connection.user and connection.password"
                                : "Elasticsearch refuses the password of the user " + user);
            }
            return response;
        } catch (IOException e) {
            String failed = address;
            address = addresses.get((addresses.indexOf(failed) + 1) % addresses.size());
            throw new RetriableException("Cannot reach Elasticsearch at " + failed + ": " + Messages.rootCause(e));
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
