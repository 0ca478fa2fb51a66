/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.engine.proxy.EngineProxy;
import io.sluice.engine.proxy.EngineProxy.IfStopped;
import io.sluice.engine.supervisor.Engine;
import io.sluice.engine.supervisor.EngineState;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.node.metrics.Meters;
import io.sluice.security.access.Access;
import io.sluice.settings.value.Principal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/** Reaches the real process. It alone decides whose login a request has. */
public final class ProcessClient implements SqlProcess {
    private static final long REPORT_EVERY_MS = 200;
    private static final Duration EVICT_EVERY = Duration.ofMillis(200);

    private final Node node;
    private final Engine engine;
    private final InstantSource clock;
    private final ActorSystem<?> system;
    private final EngineProxy proxy;
    private final Knowledge knowledge;
    private final Turns turns;
    private final int lookupsMax;
    private final AtomicBoolean evicting = new AtomicBoolean();
    private volatile long nextReportMs = Long.MIN_VALUE;

    public ProcessClient(Node node, Engine engine, ServiceContext context) {
        this.node = node;
        this.engine = engine;
        this.clock = context.steadyClock();
        this.system = context.system();
        this.proxy = new EngineProxy(engine, system, JSON);
        this.knowledge = new Knowledge(node);
        LongAdder refused = new LongAdder();
        this.turns = new Turns(node.settings().intValue(Turns.SETTING), system.executionContext(), refused);
        this.lookupsMax = node.settings().intValue("sluice.sql.lookups.max");
        Meters meters = context.meters();
        meters.gauge("sql.requests.waiting", "requests that wait for their turn", turns::waiting);
        meters.counter("sql.requests.refused", "requests refused because too many of their user were waiting", refused);
    }

    /** @param status of the process, or a missing node */
    public void learn(JsonNode status) {
        knowledge.watch(status.path("lookedUp"));
    }

    @Override
    public CompletionStage<JsonNode> call(String path, Access caller, ObjectNode request) {
        Principal user = caller.session().principal();
        Turns.Turn turn = take(user);
        return turn.begun()
                .thenCompose(begun -> proxy.call(post(path, withLogin(caller, request)), user, ifStopped()))
                .whenComplete((answer, failure) -> turn.end())
                .thenApply(ProcessClient::body);
    }

    @Override
    public Source<ByteString, ?> stream(String path, Access caller, ObjectNode request) {
        Principal user = caller.session().principal();
        return Source.fromMaterializer((materializer, attributes) -> {
            Turns.Turn turn = take(user);
            // The answer goes to the reader, or is discarded because the reader has left.
            AtomicBoolean taken = new AtomicBoolean();
            CompletionStage<HttpResponse> answer = turn.begun()
                    .thenCompose(begun -> proxy.forward(post(path, withLogin(caller, request)), user, ifStopped()));
            Runnable leave = () -> {
                turn.begun().cancel(false);
                var unused = answer.whenComplete((response, failure) -> {
                    if (response != null && !taken.getAndSet(true)) {
                        response.entity().getDataBytes().runWith(Sink.cancelled(), system);
                    }
                    turn.end();
                });
            };
            return Source.completionStage(answer)
                    .flatMapConcat(response -> {
                        if (!response.status().isSuccess()) {
                            throw unexpected(response.status().intValue());
                        }
                        return taken.getAndSet(true)
                                ? Source.<ByteString>empty()
                                : response.entity()
                                        .withoutSizeLimit()
                                        .getDataBytes()
                                        .mapMaterializedValue(any -> NotUsed.getInstance());
                    })
                    .watchTermination((any, over) -> over.whenComplete((done, failure) -> leave.run()));
        });
    }

    @Override
    public CompletionStage<JsonNode> ask(String path, ObjectNode request) {
        return proxy.call(post(path, request), Principal.node(node.id()), IfStopped.REFUSE)
                .thenApply(ProcessClient::body);
    }

    private Turns.Turn take(Principal user) {
        Turns.Turn turn = turns.take(user.toString());
        makeRoom();
        return turn;
    }

    /** While requests wait for a turn or for the place of a lookup, readers that have stalled lose theirs. */
    private void makeRoom() {
        if (turns.isCrowded(lookupsMax) && !evicting.getAndSet(true)) {
            node.subscriptions().memory().answers().evictStalledLookups();
            Runnable again = () -> {
                evicting.set(false);
                makeRoom();
            };
            system.scheduler().scheduleOnce(EVICT_EVERY, again, system.executionContext());
        }
    }

    /** Asking the supervisor costs a change of threads. It need not hear of every request to know that the process is in use. */
    private IfStopped ifStopped() {
        long now = clock.millis();
        if (engine.state() == EngineState.RUNNING && now < nextReportMs) {
            return IfStopped.REFUSE;
        }
        nextReportMs = now + REPORT_EVERY_MS;
        return IfStopped.START;
    }

    private ObjectNode withLogin(Access caller, ObjectNode request) {
        ObjectNode body = JSON.createObjectNode().setAll(request);
        body.set("known", knowledge.now());
        try {
            return body.put("login", node.security().derivedLogins().queryStem(caller.session()));
        } catch (IllegalArgumentException noUser) {
            String reason = "Only users may use SQL: " + noUser.getMessage();
            node.security().audit().refused(caller.session(), "SQL", reason);
            throw Problem.of(ProblemKind.FORBIDDEN, reason).asException();
        }
    }

    private static HttpRequest post(String path, ObjectNode body) {
        return HttpRequest.POST(path)
                .addAttribute(EngineProxy.READS_ONLY, !path.equals("/statements"))
                .withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(body));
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
