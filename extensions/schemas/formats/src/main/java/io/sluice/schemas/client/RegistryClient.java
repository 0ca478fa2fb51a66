/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.schemas.Json;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaLookup;
import io.sluice.schemas.lookup.SchemaSource;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Schemas from any registry with Confluent's REST API. Calls block and are not repeated. They throw a {@link
 * RegistryClientException} if a request fails, and a {@link SchemaException} if the registry has an invalid schema.
 */
public final class RegistryClient implements SchemaLookup {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A 404 without one of these codes comes from a wrong address, and says nothing about the schema. */
    private static final Set<Integer> UNKNOWN = Set.of(40401, 40402, 40403);

    private static final int USES_MAX = 100_000;

    private record Use(String topic, SchemaId id) {}

    private final HttpClient http;
    private final String base;
    private final Optional<String> authorization;
    private final SchemaCache cache = new SchemaCache();
    private final Set<Use> allowed = ConcurrentHashMap.newKeySet();

    /** @param authorization the value of the header {@code Authorization} */
    public RegistryClient(HttpClient http, URI base, Optional<String> authorization) {
        this.http = http;
        // Messages show the address, so it must not have a password.
        this.base = base.toString().replaceFirst("//[^/]*@", "//").replaceFirst("/+$", "");
        this.authorization = authorization;
    }

    /** Caches what it finds, but not a miss. The result for a GUID has the id -1 if the registry names none. */
    @Override
    public Optional<RegisteredSchema> find(SchemaId id) {
        if (id instanceof SchemaId.Numeric numeric && numeric.id() < 0) {
            return Optional.empty();
        }
        return cache.get(id).or(() -> get(path(id)).map(json -> parse(id, json)));
    }

    /** Asks once for each topic and id. The registry's refusal has the code {@link RegistryClientException#FOREIGN_ID}. */
    @Override
    public Optional<RegisteredSchema> findFor(String topic, SchemaId id) {
        Use use = new Use(topic, id);
        if (topic == null || !(id instanceof SchemaId.Numeric numeric) || numeric.id() < 0 || allowed.contains(use)) {
            return find(id);
        } else if (allowed.size() >= USES_MAX) {
            allowed.clear();
        }
        return get(path(id) + "?topic=" + URLEncoder.encode(topic, UTF_8)).map(json -> {
            allowed.add(use);
            return cache.get(id).orElseGet(() -> parse(id, json));
        });
    }

    /** Asks the registry each time. */
    @Override
    public Optional<RegisteredSchema> latest(String subject) {
        return get(versions(subject) + "/latest").map(json -> {
            SchemaId id = idOf(json);
            return cache.get(id).orElseGet(() -> parse(id, json));
        });
    }

    /** Asks the registry each time. A schema that the subject has already keeps its id. */
    public RegisteredSchema register(String subject, SchemaSource source) {
        String body = source.addTo(Json.MAPPER.createObjectNode()).toString();
        SchemaId id = idOf(call(request(versions(subject))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))));
        return cache.get(id).orElseGet(() -> parse(id, call(request(path(id)))));
    }

    /** Those of all versions of a subject. Asks the registry each time. */
    public List<Integer> ids(String subject) {
        return get(versions(subject)).stream()
                .flatMap(JsonNode::valueStream)
                .flatMap(version -> get(versions(subject) + "/" + version.asInt()).stream())
                .map(version -> version.path("id").asInt())
                .toList();
    }

    /** Deletes softly, so the ids stay readable. A subject that does not exist is no failure. */
    public void delete(String subject) {
        if (latest(subject).isPresent()) {
            call(request(versions(subject).replaceFirst("/versions$", "")).DELETE());
        }
    }

    private RegisteredSchema parse(SchemaId id, JsonNode json) {
        SchemaSource source = SchemaSource.of(json);
        AtomicLong chars = new AtomicLong(source.text().length());
        ParsedSchema parsed = source.parse(
                reference -> {
                    SchemaSource imported = resolve(reference);
                    chars.addAndGet(imported.text().length());
                    return imported;
                },
                SchemaLimits.DEFAULTS,
                false);
        int number = id instanceof SchemaId.Numeric numeric
                ? numeric.id()
                : json.path("id").asInt(-1);
        RegisteredSchema schema = new RegisteredSchema(number, source.type(), parsed);
        cache.put(id, schema, chars.get());
        return schema;
    }

    private SchemaSource resolve(Reference reference) {
        return get(versions(reference.subject()) + "/" + reference.version() + "?deleted=true")
                .map(SchemaSource::of)
                .orElseThrow(() -> new SchemaException("The schema refers to version " + reference.version() + " of "
                        + reference.subject() + ", which does not exist"));
    }

    private static SchemaId idOf(JsonNode version) {
        return new SchemaId.Numeric(version.path("id").asInt(-1));
    }

    private static String path(SchemaId id) {
        return id instanceof SchemaId.Numeric numeric
                ? "/schemas/ids/" + numeric.id()
                : "/schemas/guids/" + ((SchemaId.Guid) id).guid();
    }

    private static String versions(String subject) {
        return "/subjects/" + URLEncoder.encode(subject, UTF_8).replace("+", "%20") + "/versions";
    }

    private Optional<JsonNode> get(String path) {
        try {
            return Optional.of(call(request(path)));
        } catch (RegistryClientException e) {
            if (UNKNOWN.contains(e.code())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(base + path)).timeout(TIMEOUT).header("Accept", "application/json");
        authorization.ifPresent(value -> request.header("Authorization", value));
        return request;
    }

    private JsonNode call(HttpRequest.Builder request) {
        HttpResponse<String> response = send(request.build());
        int status = response.statusCode();
        JsonNode body = json(response.body());
        if (status == 200 && (isList(response.request()) ? body.isArray() : body.isObject())) {
            return body;
        }
        throw new RegistryClientException(
                body.path("message").asText(base + " answered " + status + ", and not as a schema registry does"),
                body.path("error_code").asInt(status),
                status >= 500 || status == 408 || status == 429,
                null);
    }

    private static boolean isList(HttpRequest request) {
        return request.method().equals("DELETE")
                || (request.method().equals("GET") && request.uri().getRawPath().endsWith("/versions"));
    }

    private HttpResponse<String> send(HttpRequest request) {
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString(UTF_8));
        } catch (IOException e) {
            String reason = Objects.requireNonNullElse(e.getMessage(), "cannot connect");
            throw new RegistryClientException(
                    "No answer from the schema registry at " + base + ": " + reason, 0, !isUntrusted(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RegistryClientException("Interrupted while waiting for the schema registry", 0, false, e);
        }
    }

    private static boolean isUntrusted(Throwable failure) {
        return failure != null && (failure instanceof CertificateException || isUntrusted(failure.getCause()));
    }

    private static JsonNode json(String text) {
        try {
            return Json.MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
