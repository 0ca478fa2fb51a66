/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.security;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.ListQuery;
import io.sluice.http.route.Problem;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.security.acl.Operation;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** {@code /v1/quotas}. An empty name stands for the default of all users, client ids or addresses. */
public record QuotaRoutes(HttpServices http) implements Routes {
    private static final String ALL = "/v1/quotas";
    private static final int TIMEOUT_MS = 30_000;

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                                HttpMethods.GET,
                                ALL,
                                Right.onCluster(Operation.DESCRIBE_CONFIGS),
                                exchange -> CompletableFuture.supplyAsync(
                                        () -> list(exchange), exchange.caller().timed(http.blocking())))
                        .with("search", "offset", "limit"),
                Endpoint.of(
                        HttpMethods.PATCH,
                        ALL,
                        new SecurityChanges(http.node()).right(Operation.ALTER_CONFIGS),
                        exchange -> http.bodies().whole(exchange, body -> change(exchange, body))));
    }

    private HttpResponse list(Exchange exchange) {
        ListQuery query = ListQuery.of(exchange);
        Map<QuotaEntity, Map<String, Double>> rates = new TreeMap<>();
        for (QuotaChange quota : http.node().security().image().quotas().all()) {
            QuotaEntity entity = quota.entity();
            if (query.finds(entity.user(), entity.clientId(), entity.ip())) {
                rates.computeIfAbsent(entity, first -> new TreeMap<>()).put(quota.key(), quota.value());
            }
        }
        return Answers.json(query.page("quotas", List.copyOf(rates.keySet()), entity -> {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("user", entity.user());
            entry.put("clientId", entity.clientId());
            entry.put("ip", entity.ip());
            entry.put("rates", rates.get(entity));
            return entry;
        }));
    }

    private CompletionStage<HttpResponse> change(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(exchange, bytes, "user", "clientId", "ip", "rates");
        if (!body.node("rates").isObject() || body.node("rates").isEmpty()) {
            throw JsonBody.bad("The member rates of the body must be an object with at least one quota.");
        }
        List<QuotaChange> changes = new ArrayList<>();
        try {
            QuotaEntity entity = entity(body);
            body.node("rates").forEachEntry((key, rate) -> {
                if (!rate.isNumber() && !rate.isNull()) {
                    throw JsonBody.bad(
                            "The value of " + Problem.quoted(key) + " must be a number, or null to remove the quota.");
                }
                changes.add(QuotaChange.checked(entity, key, rate.isNull() ? null : rate.doubleValue()));
            });
        } catch (IllegalArgumentException e) {
            throw JsonBody.bad(e.getMessage());
        }
        return http.node()
                .controller()
                .alterQuotas(changes, TIMEOUT_MS)
                .thenApply(outcome -> SecurityChanges.done(exchange.caller(), outcome, changes));
    }

    private static QuotaEntity entity(JsonBody body) {
        QuotaEntity entity = new QuotaEntity(
                name(body, "user", QuotaEntity::checkedName),
                name(body, "clientId", QuotaEntity::checkedName),
                name(body, "ip", QuotaEntity::checkedIp));
        if ((entity.ip() == null) == (entity.user() == null && entity.clientId() == null)) {
            throw JsonBody.bad("A quota is for a user, a clientId, both of them, or an ip alone.");
        }
        return entity;
    }

    private static String name(JsonBody body, String member, UnaryOperator<String> check) {
        if (!body.has(member) || body.node(member).isNull()) {
            return null;
        }
        String name = body.text(member);
        return name.equals(QuotaEntity.DEFAULT) ? name : check.apply(name);
    }
}
