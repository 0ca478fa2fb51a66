/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import static akka.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Json;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.registry.store.Version;
import io.sluice.registry.subject.RegistryError;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.security.acl.Operation;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Reads schemas by id or GUID, and across subjects. */
record SchemaRoutes(Dispatch dispatch) implements Routes {
    @Override
    public List<Endpoint> endpoints() {
        Right read = SubjectRights.THROUGH_REFERRERS;
        return List.of(
                dispatch.reading(GET, "/schemas", SubjectRights.FILTERED, this::all),
                dispatch.lookingUp("/schemas/types", Right.LOGIN, call -> List.of("JSON", "PROTOBUF", "AVRO")),
                dispatch.lookingUp("/schemas/ids/{id}", read, SchemaRoutes::schema),
                dispatch.lookingUp("/schemas/guids/{guid}", read, SchemaRoutes::schema),
                dispatch.lookingUp(
                        "/schemas/ids/{id}/schema",
                        read,
                        call -> call.text(versions(call).get(0))),
                dispatch.reading(
                        GET,
                        "/schemas/ids/{id}/subjects",
                        read,
                        call -> call.page(visible(call).map(Version::subject).distinct())),
                dispatch.reading(
                        GET,
                        "/schemas/ids/{id}/versions",
                        read,
                        call -> call.page(visible(call).map(Version::name))),
                // Serializers ask this first, and then derive the subject from the topic.
                dispatch.lookingUp("/associations/resources/{namespace}/{name}", Right.LOGIN, call -> List.of()));
    }

    /** The list can be as large as the registry, so it takes its memory first, and has one tree at a time. */
    private byte[] all(Call call) {
        Stream<Version> versions = call.subjects().flatMap(subject -> {
            List<Version> own = call.image.versions(subject, call.lists(true));
            return own.stream().skip(call.flag("latestOnly") ? own.size() - 1 : 0);
        });
        List<Version> page = call.page(versions);
        MemoryBudget.Hold hold = dispatch.http()
                .memory()
                .hold(page.stream().mapToLong(Version::size).sum(), call.exchange.peer());
        try (hold) {
            return Json.bytes(page.stream().map(call::json).iterator());
        }
    }

    private static ObjectNode schema(Call call) {
        ObjectNode json = call.json(versions(call).get(0)).remove(List.of("subject", "version", "deleted"));
        return call.exchange.path("id") == null ? json : json.without("id");
    }

    private static Stream<Version> visible(Call call) {
        return versions(call).stream()
                .filter(version ->
                        call.rights.maySee(version.subject()) && (!version.deleted() || call.flag("deleted")));
    }

    private static List<Version> versions(Call call) {
        // In a context, the same id would mean another schema.
        call.checked(call.parameter("subject").replaceFirst("^:\\.:", ""));
        String id = call.exchange.path("id");
        String guid = call.exchange.path("guid");
        if (id != null) {
            call.requireOwnIds();
        }
        List<Version> versions;
        try {
            versions = call.image.versionsWith(
                    id == null ? new SchemaId.Guid(UUID.fromString(guid)) : new SchemaId.Numeric(Integer.parseInt(id)));
        } catch (IllegalArgumentException malformed) {
            versions = List.of();
        }
        if (versions.isEmpty()) {
            throw RegistryError.UNKNOWN_SCHEMA.because("Schema %s not found.", id == null ? guid : id);
        }
        // Versions with one GUID can differ in their metadata.
        List<Version> readable = versions.stream()
                .dropWhile(version -> !call.rights.mayRead(version.name()))
                .toList();
        if (readable.isEmpty()) {
            Caller caller = call.exchange.caller();
            // The audit log may name the subject, and the response may not.
            caller.access()
                    .check(
                            caller.action(),
                            Operation.DESCRIBE,
                            SubjectRights.topicOf(versions.get(0).subject()));
            throw Problem.of(
                            ProblemKind.FORBIDDEN,
                            caller.identity().principal()
                                    + " needs the right DESCRIBE on a topic that uses this schema.")
                    .asException();
        }
        return readable;
    }
}
