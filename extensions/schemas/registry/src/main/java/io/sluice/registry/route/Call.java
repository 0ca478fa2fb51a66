/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import akka.http.scaladsl.model.IllegalUriException;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.TextDecoder;
import io.sluice.registry.Registry;
import io.sluice.registry.change.Change;
import io.sluice.registry.change.Changes;
import io.sluice.registry.store.RegistryImage;
import io.sluice.registry.store.RegistryLimits;
import io.sluice.registry.store.SchemaOrigin;
import io.sluice.registry.store.Setting;
import io.sluice.registry.store.Version;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import io.sluice.registry.subject.SubjectConfig;
import io.sluice.schemas.Json;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.schemas.protobuf.ProtobufSchema;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** One request, and the image from which it is answered. Unknown parameters and members are ignored. */
final class Call {
    /** JSON's escapes and base64 make a body larger than its schema. */
    private static final int BODY_FACTOR = 4;

    final Exchange exchange;
    final RegistryImage image;
    final SubjectRights rights;
    final boolean isCurrent;

    private final ByteString body;
    private final Registry registry;
    private volatile boolean mayHaveWritten;
    private Map<String, String> query;

    Call(Exchange exchange, ByteString body, Registry registry, boolean isCurrent) {
        this.exchange = exchange;
        this.body = body;
        this.registry = registry;
        this.isCurrent = isCurrent;
        this.image = registry.schemas().image();
        this.rights = new SubjectRights(exchange.caller(), image);
    }

    /** For answers that would be wrong if the image lacked something. */
    void requireCurrent() {
        if (!isCurrent) {
            throw Changes.noLeader();
        }
    }

    /** {@link Setting#GLOBAL} if the path has none. */
    String subject() {
        return exchange.path("subject") == null ? Setting.GLOBAL : checked(exchange.path("subject"));
    }

    String checked(String subject) {
        registry.limits()
                .require(
                        RegistryLimits.SUBJECT_LENGTH,
                        subject.length(),
                        RegistryError.INVALID_SUBJECT,
                        "A subject has at most %s characters");
        if (subject.startsWith(":.")) {
            throw RegistryError.INVALID_SUBJECT.because(
                    "Sluice has no contexts. Use a prefix in place of the context in %s.", subject);
        } else if (subject.chars().anyMatch(Character::isISOControl)) {
            throw RegistryError.INVALID_SUBJECT.because("The subject %s has a control character.", subject);
        }
        return subject;
    }

    /** Readers name their topic in {@code topic}, or in {@code subject} as Confluent's do. */
    void requireOwnIds() {
        String topic = parameter("topic").isEmpty()
                ? parameter("subject").replaceFirst("^(?::\\.:)?(.*)-(?:key|value)$|.*", "$1")
                : parameter("topic");
        SchemaOrigin.obstacle(registry.metadata().get(), topic)
                .filter(reason -> rights.maySee(topic + "-value"))
                .ifPresent(reason -> {
                    throw new RegistryException(RegistryError.NOT_PERMITTED, reason + ".");
                });
    }

    /** -1 for the latest. */
    int number() {
        String text = exchange.path("version").strip();
        if (text.equalsIgnoreCase("latest") || text.equals("-1")) {
            return -1;
        }
        return integer(text)
                .filter(number -> number > 0)
                .orElseThrow(() -> RegistryError.INVALID_VERSION.because(
                        "The version must be latest, or a number from 1 to 2147483647, not %s.", text));
    }

    static Optional<Integer> integer(String text) {
        try {
            return Optional.of(Integer.valueOf(text));
        } catch (NumberFormatException other) {
            return Optional.empty();
        }
    }

    /** Empty if it is missing. */
    String parameter(String name) {
        try {
            if (query == null) {
                query = exchange.request().getUri().query().toMap();
            }
            return query.getOrDefault(name, "");
        } catch (IllegalUriException e) {
            throw Problem.of(ProblemKind.BAD_PARAMETER, "The query must have the form name=value&...")
                    .asException();
        }
    }

    boolean flag(String name) {
        return Boolean.parseBoolean(parameter(name));
    }

    /** Applies {@code offset} and {@code limit}. A negative limit is none. */
    <T> List<T> page(Stream<T> all) {
        int limit = count("limit");
        return all.skip(Math.max(0, count("offset")))
                .limit(limit < 0 ? Long.MAX_VALUE : limit)
                .toList();
    }

    private int count(String name) {
        return parameter(name).isEmpty()
                ? -1
                : integer(parameter(name))
                        .orElseThrow(() -> Problem.of(
                                        ProblemKind.BAD_PARAMETER, "The parameter " + name + " must be a number.")
                                .asException());
    }

    /** Those that match {@code subjectPrefix} and {@code deleted}, and that the client may see. */
    Stream<String> subjects() {
        if (image.subjects().isEmpty()) {
            requireCurrent();
        }
        // Python's client has its own names for this parameter and for deletedOnly.
        String given = parameter(parameter("subjectPrefix").isEmpty() ? "subject" : "subjectPrefix");
        // Clients ask for all contexts, or for the default one.
        String prefix = checked(given.replaceFirst("^:[*.]:", ""));
        return image.subjects().stream()
                .filter(subject -> subject.startsWith(prefix) && !subject.startsWith(":.") && rights.maySee(subject))
                .filter(subject -> lists(image.latest(subject).isEmpty()));
    }

    /** Whether a list includes what is deleted, or what is not. */
    boolean lists(boolean deleted) {
        return (flag("deletedOnly") || flag("deleted_only")) ? deleted : (!deleted || flag("deleted"));
    }

    ObjectNode body() {
        JsonBody.mediaType(
                exchange,
                Dispatch.MEDIA_TYPE,
                "application/vnd.schemaregistry+json",
                "application/json",
                "application/octet-stream");
        requireSize(body.size() / BODY_FACTOR);
        try {
            if (!(Json.MAPPER.readTree(TextDecoder.utf8(exchange, body)) instanceof ObjectNode json)) {
                throw JsonBody.bad("The body must be a JSON object.");
            } else if (SubjectConfig.hasRules(json)) {
                throw RegistryError.INVALID_SCHEMA.because(
                        "Sluice does not support a ruleSet. Remove the rules, or use another registry.");
            }
            return json;
        } catch (IOException | NumberFormatException e) {
            throw JsonBody.bad("The body can't be read. "
                    + (e instanceof JsonProcessingException syntax ? Json.invalid(syntax) : e).getMessage());
        }
    }

    void requireSize(long bytes) {
        registry.limits()
                .require(
                        RegistryLimits.SCHEMA_BYTES,
                        bytes,
                        RegistryError.TOO_LARGE,
                        "The schema has more than %s bytes");
    }

    /** In the form that {@code format} asks for. */
    String text(Version version) {
        return version.source().type() == SchemaType.PROTOBUF
                        && parameter("format").equalsIgnoreCase("serialized")
                ? ((ProtobufSchema) registry.schemas().parsed(version).parsed()).serialized()
                : version.source().text();
    }

    ObjectNode json(Version version) {
        ObjectNode json = version.json().put("guid", version.guid().toString()).put("schema", text(version));
        return version.deleted() ? json.put("deleted", true) : json;
    }

    /** Carries out a change, and writes it to the audit log. */
    CompletableFuture<List<Integer>> change(Change change, String what) {
        mayHaveWritten = true;
        return registry.changes().submit(change).thenApply(result -> {
            exchange.caller().changed((subject().isEmpty() ? "schema registry" : "subject " + subject()) + ": " + what);
            return result;
        });
    }

    boolean mayHaveWritten() {
        return mayHaveWritten;
    }
}
