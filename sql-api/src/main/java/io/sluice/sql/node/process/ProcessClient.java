/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.node.process;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cluster.Node;
import io.sluice.cluster.security.Principal;
import io.sluice.cluster.security.acl.Access;
import io.sluice.engine.proxy.EngineProxy;
import io.sluice.engine.proxy.EngineProxy.IfStopped;
import io.sluice.engine.supervisor.Engine;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reaches the real process. It alone decides whose login a request has. */
public final class ProcessClient implements SqlProcess {
    private final Node node;
    private final ActorSystem<?> system;
    private final EngineProxy proxy;
    private final Knowledge knowledge;

    public ProcessClient(Node node, Engine engine, ActorSystem<?> system) {
        this.node = node;
        this.system = system;
        this.proxy = new EngineProxy(engine, system, JSON);
        this.knowledge = new Knowledge(node);
    }

    /** @param status of the process, or a missing node */
    public void learn(JsonNode status) {
        knowledge.watch(status.path("lookedUp"));
    }

    @Override
    public CompletionStage<JsonNode> call(String path, Access caller, ObjectNode request) {
        return withLogin(caller, request)
                .thenCompose(
                        body -> proxy.call(post(path, body), caller.session().principal(), IfStopped.START))
                .thenApply(ProcessClient::body);
    }

    @Override
    public CompletionStage<Source<ByteString, ?>> stream(String path, Access caller, ObjectNode request) {
        return withLogin(caller, request)
                .thenCompose(
                        body -> proxy.forward(post(path, body), caller.session().principal(), IfStopped.START))
                .thenApply(response -> {
                    if (!response.status().isSuccess()) {
                        response.discardEntityBytes(system);
                        throw unexpected(response.status().intValue());
                    }
                    return response.entity().withoutSizeLimit().getDataBytes();
                });
    }

    @Override
    public CompletionStage<JsonNode> ask(String path, ObjectNode request) {
        return proxy.call(post(path, request), Principal.node(node.id()), IfStopped.REFUSE)
                .thenApply(ProcessClient::body);
    }

    private CompletionStage<ObjectNode> withLogin(Access caller, ObjectNode request) {
        ObjectNode body = JSON.createObjectNode().setAll(request);
        body.set("known", knowledge.now());
        try {
            return CompletableFuture.completedFuture(
                    body.put("login", node.security().derivedLogins().queryStem(caller.session())));
        } catch (IllegalArgumentException noUser) {
            String reason = "Only users may use SQL: " + noUser.getMessage();
            node.security().audit().refused(caller.session(), "SQL", reason);
            return CompletableFuture.failedFuture(
                    Problem.of(ProblemKind.FORBIDDEN, reason).asException());
        }
    }

    private static HttpRequest post(String path, ObjectNode body) {
        return HttpRequest.POST(path).withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(body));
    }

    private static JsonNode body(EngineProxy.Answer answer) {
        if (!answer.isSuccess() || !answer.body().isObject()) {
            throw unexpected(answer.status());
        }
        return answer.body();
    }

    private static ProblemException unexpected(int status) {
        return Problem.of(
                        ProblemKind.INTERNAL,
                        "The answer of the SQL process (status " + status + ") can't be used: see logs/sql.log.")
                .asException();
    }
}
