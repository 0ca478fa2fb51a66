/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import static akka.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.registry.Registry;
import io.sluice.registry.change.Change;
import io.sluice.registry.store.Version;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import io.sluice.registry.subject.SubjectConfig;
import io.sluice.schemas.Json;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The requests that carry a schema: to register it, to find it, or to test it. */
record RegistrationRoutes(Dispatch dispatch, Registry registry) implements Routes {
    @Override
    public List<Endpoint> endpoints() {
        Right references = Right.inHandler("DESCRIBE on the references");
        Right describe = SubjectRights.on(Operation.DESCRIBE).and(references);
        Right write = SubjectRights.on(Operation.WRITE)
                .and(references)
                .and(Right.inHandler("to import, ALTER_CONFIGS on the cluster"));
        return List.of(
                dispatch.changing(POST, "/subjects/{subject}/versions", write, this::register),
                dispatch.reading(POST, "/subjects/{subject}", describe, this::find),
                dispatch.reading(
                        POST,
                        "/compatibility/subjects/{subject}/versions",
                        describe,
                        call -> test(call, call.image.versions(call.subject(), false))),
                dispatch.reading(
                        POST,
                        "/compatibility/subjects/{subject}/versions/{version}",
                        describe,
                        call -> test(call, named(call))));
    }

    private CompletionStage<?> register(Call call) {
        String subject = call.subject();
        ObjectNode body = call.body();
        Candidate candidate = new Candidate(call, body, registry);
        boolean imports = call.image.mode(subject).equals("IMPORT");
        // Some clients send 0 for none.
        int id = imports || number(body, "id") > 0 ? number(body, "id") : -1;
        int number = number(body, "version");
        List<Version> live = call.image.versions(subject, false);
        Optional<Version> known = candidate.among(
                live.stream()
                        .filter(version ->
                                (id < 0 || version.id() == id) && (number < 1 || version.version() == number))
                        .toList(),
                false);
        if (known.isPresent()) {
            return CompletableFuture.completedFuture(call.json(known.get()));
        }
        call.requireCurrent();
        if (id >= 0 && imports) {
            call.exchange.caller().require(Operation.ALTER_CONFIGS, Resource.CLUSTER);
        } else if (call.image.mode(subject).equals("READWRITE")) {
            requireCompatible(call, candidate, live);
        }
        SchemaSource source = candidate.source();
        var change = new Change.Register(
                subject, source, candidate.others(), id, number, call.image.fingerprint(subject, source.references()));
        return call.change(change, "registered a version")
                .thenApplyAsync(
                        result -> call.json(new Version(
                                subject,
                                result.get(0),
                                result.get(1),
                                Version.guidOf(source),
                                source,
                                false,
                                candidate.others().toString(),
                                Set.of())),
                        registry.schemas().pool());
    }

    private static int number(ObjectNode body, String member) {
        return !body.hasNonNull(member)
                ? -1
                : Call.integer(body.get(member).asText())
                        .orElseThrow(() ->
                                JsonBody.bad("The member " + member + " must be a whole number up to 2147483647."));
    }

    private static void requireCompatible(Call call, Candidate candidate, List<Version> live) {
        SubjectConfig config = call.image.config(call.subject());
        if (SubjectConfig.hasRules(config.json())
                || call.image
                        .latest(call.subject())
                        .map(Version::json)
                        .filter(SubjectConfig::hasRules)
                        .isPresent()) {
            throw RegistryError.NOT_PERMITTED.because(
                    "A new version would lose the rules that another registry gave %s. Use another subject.",
                    call.subject());
        }
        candidate.requireValidAsNew();
        List<String> problems = candidate.problems(live);
        if (!problems.isEmpty()) {
            throw new RegistryException(
                    RegistryError.INCOMPATIBLE,
                    "The schema is incompatible with " + Problem.quoted(call.subject()) + " at the level "
                            + config.level() + ". " + String.join(" ", problems));
        }
    }

    private ObjectNode find(Call call) {
        List<Version> versions = call.image.requireVersions(call.subject(), call.flag("deleted"));
        return call.json(new Candidate(call, call.body(), registry)
                .among(versions, true)
                .orElseThrow(() ->
                        RegistryError.UNKNOWN_SCHEMA.because("Schema not found in the subject %s.", call.subject())));
    }

    private static List<Version> named(Call call) {
        Version.Name name = new Version.Name(call.subject(), call.number());
        return name.version() == -1
                ? call.image.latest(name.subject()).stream().toList()
                : List.of(call.image
                        .version(name)
                        .filter(version -> !version.deleted())
                        .orElseThrow(() -> RegistryError.UNKNOWN_VERSION.because("There is no %s.", name)));
    }

    private ObjectNode test(Call call, List<Version> versions) {
        call.requireCurrent();
        Candidate candidate = new Candidate(call, call.body(), registry);
        candidate.requireValidAsNew();
        List<String> problems = candidate.problems(versions);
        ObjectNode verdict = Json.MAPPER.createObjectNode().put("is_compatible", problems.isEmpty());
        return call.flag("verbose") ? verdict.putPOJO("messages", problems) : verdict;
    }
}
