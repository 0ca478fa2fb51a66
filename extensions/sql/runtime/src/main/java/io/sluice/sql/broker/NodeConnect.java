/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.engine.child.NodeClient;
import io.sluice.schemas.Json;
import io.sluice.sql.broker.RequestException.Reason;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.utils.Utils;

/** The node's routes for connectors and owners, with the rights of one user. They check the rights, encrypt secrets and write the audit log. */
public final class NodeConnect {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long PAUSE_MS = 500;

    private final NodeClient node;
    private final String authorization;

    NodeConnect(NodeClient node, String authorization) {
        this.node = node;
        this.authorization = authorization;
    }

    /**
     * Repeats the request while the worker starts or the workers rebalance.
     *
     * @param body null for none
     * @throws RequestException with the message of Connect
     */
    public JsonNode call(String method, String path, JsonNode body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.url() + path))
                .timeout(PATIENCE)
                .header("Authorization", authorization)
                .header("Content-Type", "application/json")
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString()))
                .build();
        Deadline deadline = Deadline.after(PATIENCE);
        try {
            HttpResponse<String> response = node.http().send(request, BodyHandlers.ofString());
            while (isRetriable(response) && !deadline.hasPassed()) {
                Utils.sleep(PAUSE_MS);
                response = node.http().send(request, BodyHandlers.ofString());
            }
            JsonNode answer = Json.MAPPER.readTree(response.body());
            if (response.statusCode() >= 300) {
                String message =
                        answer.path("message").asText(answer.path("detail").asText());
                throw new RequestException(reason(response), message.replaceFirst("^[\\w.]+Exception: ", ""));
            }
            return answer;
        } catch (IOException e) {
            throw new RequestException(
                    Reason.UNAVAILABLE,
                    "Connect has not answered (" + e.getClass().getSimpleName()
                            + "). It may have carried out the statement");
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Connect answers 409 during a rebalance, and also for a name that is taken. */
    private static boolean isRetriable(HttpResponse<String> response) {
        return (response.statusCode() == 503
                        && response.headers().firstValue("Retry-After").isPresent())
                || (response.statusCode() == 409 && response.body().contains("Cannot complete request"));
    }

    /** Connect answers 500 for a class that no plugin has. */
    private static Reason reason(HttpResponse<String> response) {
        return switch (response.statusCode()) {
            case 401, 403 -> Reason.FORBIDDEN;
            case 429 -> Reason.LIMIT;
            default -> response.statusCode() > 501 || isRetriable(response) ? Reason.UNAVAILABLE : Reason.INVALID;
        };
    }
}
