/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import static akka.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.registry.Registry;
import io.sluice.registry.change.Change;
import io.sluice.registry.store.RegistryImage;
import io.sluice.registry.store.SchemasTopic;
import io.sluice.registry.store.Setting;
import io.sluice.registry.store.Version;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import io.sluice.registry.subject.SubjectConfig;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.security.acl.Operation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Makes Sluice the owner of another registry's topic, and says what it cannot serve fully. */
record TakeOver(Dispatch dispatch, Registry registry, Node node) implements Routes {
    private static final List<String> OBEYED =
            List.of(SubjectConfig.LEVEL, SubjectConfig.POLICY, SubjectConfig.NORMALIZE);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                dispatch.own(POST, "/v1/schemas/take-over", Right.onCluster(Operation.ALTER_CONFIGS), this::takeOver)
                        .with("dryRun"));
    }

    private CompletionStage<?> takeOver(Call call) {
        boolean isDryRun = call.exchange.query("dryRun", false);

        call.requireCurrent();
        TopicInfo topic = node.metadata()
                .topic(SchemasTopic.NAME)
                .orElseThrow(() -> RegistryError.NOT_PERMITTED.because(
                        "There is no topic _schemas. Mirror it under its own name first."));
        if (topic.partitions().size() != 1) {
            throw RegistryError.NOT_PERMITTED.because(
                    "The topic _schemas must have one partition, not %s.",
                    topic.partitions().size());
        }
        ObjectNode report = Json.MAPPER
                .createObjectNode()
                .put("owner", SchemasTopic.isForeign(node.metadata()) ? "other" : "sluice")
                .put("subjects", call.image.subjects().size())
                .put("versions", call.image.versionCount())
                .putPOJO("warnings", warnings(call.image));
        return isDryRun
                ? CompletableFuture.completedFuture(report)
                : changeOwner()
                        .thenCompose(owned -> call.change(new Change.TakeOver(), "taken over"))
                        .thenApply(done -> report.put("owner", "sluice"))
                        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(unconfirmed(failure)));
    }

    /** The owner may have changed, whichever step has failed. */
    private static Throwable unconfirmed(Throwable failure) {
        return RegistryException.unwrap(failure) instanceof RegistryException refusal
                        && refusal.error().code() / 100 == 500
                ? Problem.of(ProblemKind.NO_LEADER, refusal.getMessage())
                        .afterWrite()
                        .asException()
                : failure;
    }

    private CompletionStage<Void> changeOwner() {
        var owner = new Controller.ConfigOp(SchemasTopic.OWNER, Controller.Operation.SET, InternalTopic.OWNER);
        var change =
                new Controller.ConfigChange(Controller.ResourceType.TOPIC, SchemasTopic.NAME, false, List.of(owner));
        return node.controller().alterConfigs(List.of(change), false).thenAccept(results -> {
            if (results.get(0).error() != ErrorCode.NONE) {
                throw new RegistryException(
                        RegistryError.WRITE_FAILED,
                        "The owner could not be changed: " + results.get(0).message());
            }
        });
    }

    private Set<String> warnings(RegistryImage image) {
        Set<String> warnings = new LinkedHashSet<>();
        if (SchemasTopic.isForeign(node.metadata())
                && !image.mode(Setting.GLOBAL).startsWith("READONLY")) {
            warnings.add("The other registry is not in READONLY mode. Sluice will not get its further changes.");
        }
        if (!SchemasTopic.isForeign(node.metadata())
                && !image.mode(Setting.GLOBAL).equals("READWRITE")) {
            warnings.add("Sluice owns the registry already. Taking it over only sets the mode to READWRITE.");
        }
        if (registry.follower().skipped() > 0) {
            warnings.add("Unreadable records of _schemas were skipped: "
                    + registry.follower().skipped() + ".");
        }
        for (String subject : image.subjectsWith(Setting.Kind.MODE)) {
            if (!subject.equals(Setting.GLOBAL)) {
                warnings.add(Problem.quoted(subject) + " keeps its own mode, " + image.mode(subject) + ".");
            }
        }
        for (String subject : image.subjectsWith(Setting.Kind.CONFIG)) {
            image.setting(Setting.Kind.CONFIG, subject)
                    .orElseThrow()
                    .json()
                    .remove(OBEYED)
                    .forEachEntry(
                            (name, value) -> warnings.add((subject.isEmpty() ? "The registry" : Problem.quoted(subject))
                                    + " has the setting " + Problem.quoted(name) + ", which Sluice ignores."));
        }
        image.inScope(Setting.GLOBAL)
                .forEach(version ->
                        check(version, warning -> warnings.add(Problem.quoted(version.subject()) + warning)));
        return warnings;
    }

    private void check(Version version, Consumer<String> warn) {
        if (version.isInContext()) {
            warn.accept(" is in a context. Sluice keeps it, but does not serve it.");
            return;
        }
        if (SubjectConfig.hasRules(version.json())) {
            warn.accept(" has rules. Clients still get them, but no version can follow one with rules.");
        }
        if (!version.metadata().isMissingNode() || SubjectConfig.hasRules(version.json())) {
            warn.accept(" has a GUID that includes metadata. Records that name it in a header can't be read.");
        }
        try {
            registry.schemas().parsed(version);
        } catch (SchemaException invalid) {
            warn.accept(" is served, but not checked or decoded. " + invalid.getMessage() + ".");
        }
    }
}
