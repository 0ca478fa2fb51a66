/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.route;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.job.BackupException;
import io.sluice.backup.job.BackupJob;
import io.sluice.backup.job.BackupService;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.security.acl.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code /v1/backups}. A change can take hours, so it is a job that the client follows. */
final class BackupRoutes implements Routes {
    private static final String PATH = "/v1/backups";
    private static final String NAME = "name";
    private static final int ACCEPTED = 202;

    private final HttpServices http;

    BackupRoutes(HttpServices http) {
        this.http = http;
    }

    @Override
    public List<Endpoint> endpoints() {
        Right alter = Right.onCluster(Operation.ALTER);
        return List.of(
                Endpoint.of(HttpMethods.GET, PATH, Right.onCluster(Operation.DESCRIBE), exchange -> list()),
                Endpoint.of(
                        HttpMethods.POST,
                        PATH,
                        alter,
                        exchange -> startWithBody(exchange, "create", backups()::create)),
                Endpoint.of(
                        HttpMethods.POST,
                        PATH + "/verify",
                        alter,
                        exchange -> startWithBody(exchange, "verify", backups()::verify)),
                Endpoint.of(
                        HttpMethods.DELETE,
                        PATH + "/{name}",
                        alter,
                        exchange -> start(exchange, "delete", exchange.path(NAME), backups()::delete)),
                // DESCRIBE is not enough, because the errors of a job name topics and the store.
                Endpoint.of(
                        HttpMethods.GET,
                        PATH + "/jobs/{id}",
                        alter,
                        exchange -> withProblems(backups().job(exchange.path("id")))
                                .thenApply(job -> Answers.json(json(job)))));
    }

    private BackupService backups() {
        return http.node().service(BackupService.class);
    }

    private CompletionStage<HttpResponse> list() {
        // The list needs only the store, so it is shown also while the cluster has no controller.
        CompletionStage<Optional<BackupJob>> last = backups().lastJob().exceptionally(unknown -> Optional.empty());
        return withProblems(backups().list()).thenCombine(last, (all, job) -> {
            ObjectNode answer = Json.MAPPER.createObjectNode();
            answer.putArray("backups")
                    .addAll(all.stream().map(BackupRoutes::json).toList());
            job.filter(one -> one.state() == BackupJob.State.RUNNING)
                    .ifPresent(running -> answer.set("running", progress(running)));
            return Answers.json(answer);
        });
    }

    private CompletionStage<HttpResponse> startWithBody(
            Exchange exchange, String verb, Function<String, CompletionStage<BackupJob>> job) {
        return http.bodies().whole(exchange, bytes -> {
            JsonBody body = JsonBody.parse(exchange, bytes, NAME);
            return start(exchange, verb, body.has(NAME) ? body.text(NAME) : null, job);
        });
    }

    private static CompletionStage<HttpResponse> start(
            Exchange exchange, String verb, String name, Function<String, CompletionStage<BackupJob>> job) {
        CompletionStage<BackupJob> audited = job.apply(name).whenComplete((started, failure) -> {
            if (failure == null) {
                exchange.caller().changed(change(verb, started.name()));
            } else if (cause(failure) instanceof BackupException refusal
                    && refusal.reason() == BackupException.Reason.NO_ANSWER) {
                exchange.caller().changed(change(verb, name) + " (not confirmed)");
            }
        });
        return withProblems(audited).thenApply(started -> Answers.json(ACCEPTED, json(started)));
    }

    private static String change(String verb, String name) {
        return verb + (name == null ? " a backup" : " the backup " + name);
    }

    private static <T> CompletionStage<T> withProblems(CompletionStage<T> answer) {
        return answer.exceptionally(failure -> {
            if (cause(failure) instanceof BackupException refusal) {
                throw Problem.of(kind(refusal.reason()), ErrorProblems.sentence(refusal.getMessage()))
                        .asException();
            }
            throw new CompletionException(cause(failure));
        });
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    private static ProblemKind kind(BackupException.Reason reason) {
        return switch (reason) {
            case INVALID -> ProblemKind.BAD_PARAMETER;
            case NOT_FOUND -> ProblemKind.UNKNOWN_BACKUP;
            case CONFLICT -> ProblemKind.BACKUP_REFUSED;
            case UNAVAILABLE -> ProblemKind.BACKUPS_UNAVAILABLE;
            case NO_ANSWER -> ProblemKind.TIMED_OUT;
        };
    }

    private static ObjectNode json(BackupInfo backup) {
        return Json.MAPPER
                .createObjectNode()
                .put(NAME, backup.name())
                .put("time", backup.timeMs())
                .put("topics", backup.topics())
                .put("partitions", backup.partitions())
                .put("bytes", backup.bytes())
                .put("uploadedBytes", backup.uploadedBytes())
                .put("scheduled", backup.scheduled())
                .put("encrypted", backup.encrypted())
                .put("damaged", backup.damaged());
    }

    private static ObjectNode progress(BackupJob job) {
        return Json.MAPPER
                .createObjectNode()
                .put("id", job.id())
                .put("kind", job.kind().name().toLowerCase(Locale.ROOT))
                .put(NAME, job.name())
                .put("state", job.state().name().toLowerCase(Locale.ROOT))
                .put("partitionsDone", job.partitionsDone())
                .put("partitions", job.partitions())
                .put("bytes", job.bytes());
    }

    private static ObjectNode json(BackupJob job) {
        return progress(job)
                .put("pauseMs", job.pauseMs())
                .put("error", job.error())
                .putPOJO("warnings", job.warnings())
                .set("backup", job.backup() == null ? null : json(job.backup()));
    }
}
