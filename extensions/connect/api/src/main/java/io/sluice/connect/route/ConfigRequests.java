/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.engine.proxy.EngineProxy.Answer;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.node.Node;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The requests whose body has the settings of a connector. */
record ConfigRequests(Node node) {
    private static final String MAX_BYTES = "sluice.connect.config.max.bytes";

    CompletionStage<Answer> create(WorkerCalls worker, ByteString bytes) {
        ObjectNode body = parse(worker, bytes);
        // Connect trims the name in the same way.
        String name = body.path("name").asText("").trim();
        Map<String, String> given = ConnectJson.settings(body.path("config"));
        // Connect takes offsets only for a stopped connector.
        boolean bringsOffsets = body.path("initial_state").asText().equalsIgnoreCase("STOPPED");
        return send(
                worker,
                name,
                given,
                change(worker, name).replace(given, bringsOffsets),
                settings -> body.set("config", settings));
    }

    CompletionStage<Answer> put(WorkerCalls worker, ByteString bytes) {
        String name = worker.exchange().path("connector");
        Map<String, String> given = ConnectJson.settings(parse(worker, bytes));
        return send(worker, name, given, change(worker, name).replace(given, false), settings -> settings);
    }

    CompletionStage<Answer> patch(WorkerCalls worker, ByteString bytes) {
        String name = worker.exchange().path("connector");
        Map<String, String> given = ConnectJson.settings(parse(worker, bytes));
        return send(worker, name, given, change(worker, name).patch(given), settings -> settings);
    }

    CompletionStage<Answer> validate(WorkerCalls worker, ByteString bytes) {
        Map<String, String> given = ConnectJson.settings(parse(worker, bytes));
        return change(worker, Objects.requireNonNullElse(given.get("name"), ""))
                .replace(given, false)
                .thenCompose(sent -> worker.sameWith(Json.MAPPER.valueToTree(sent))
                        .thenApply(answer -> {
                            ResponseFilter.hideValidated(answer.body(), sent);
                            return answer;
                        }));
    }

    private ConfigChange change(WorkerCalls worker, String connector) {
        return new ConfigChange(node.security(), worker, connector);
    }

    private static CompletionStage<Answer> send(
            WorkerCalls worker,
            String connector,
            Map<String, String> given,
            CompletionStage<Map<String, String>> prepared,
            Function<ObjectNode, ObjectNode> body) {
        return prepared.thenCompose(sent -> worker.sameWith(body.apply(Json.MAPPER.valueToTree(sent)))
                .thenApply(answer -> {
                    if (answer.isSuccess()) {
                        worker.exchange()
                                .caller()
                                .changed((answer.status() == 201 ? "created" : "altered") + " connector " + connector
                                        + ": user " + sent.get(ConnectorUser.SETTING) + ", settings " + given.keySet());
                    }
                    return answer;
                }));
    }

    private ObjectNode parse(WorkerCalls worker, ByteString bytes) {
        int max = node.settings().intValue(MAX_BYTES);
        if (bytes.size() > max) {
            throw Problem.of(
                            ProblemKind.TOO_LARGE,
                            "The settings of the connector are larger than " + max + " bytes (" + MAX_BYTES + ").")
                    .asException();
        }
        return ConnectJson.object(worker.exchange(), bytes);
    }
}
