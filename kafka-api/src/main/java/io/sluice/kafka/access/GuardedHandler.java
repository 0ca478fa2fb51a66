/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.node.Node;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;

/** A handler behind the guard of its API. */
record GuardedHandler<Q extends ApiMessage, R extends ApiMessage>(ApiRule rule, ApiHandler<Q, R> handler, Node node)
        implements ApiHandler<Q, R> {
    /**
     * These guards apply to every client. Whoever leads an engine's group or sends its assignment receives the requests
     * of the workers, with their token. The other requests would lock the workers out, or change their progress.
     */
    private static final Set<ApiRule> PROTECT_ENGINES = Stream.of(ApiRule.values())
            .filter(rule -> rule == ApiRule.INIT_PRODUCER_ID
                    || rule.rights.contains(Right.READ_GROUP)
                    || rule.rights.contains(Right.DELETE_GROUP))
            .collect(Collectors.toUnmodifiableSet());

    @Override
    @SuppressWarnings("unchecked") // guard, handler and messages have the same API key
    public CompletionStage<R> handle(RequestContext context, Q request) {
        if (context.access().isUnrestricted() && !PROTECT_ENGINES.contains(rule)) {
            return handler.handle(context, request);
        }
        ApiMessageType type = ApiMessageType.fromApiKey(rule.key);
        var check = new Check(context.access(), type.name, context.apiVersion(), node.metadata());
        Verdict<R> verdict = ((Guard<Q, R>) Guard.of(rule)).decide(node, check, request);
        if (!verdict.runsHandler()) {
            return completedFuture(
                    verdict.applyTo((R) ApiMessageType.fromApiKey(rule.key).newResponse()));
        }
        CompletionStage<R> stage = handler.handle(context, request);
        // Edit a copy, because a handler may use immutable lists.
        return verdict.edits().isEmpty()
                ? stage
                : stage.thenApply(response -> verdict.applyTo((R) response.duplicate()));
    }

    @Override
    public short apiKey() {
        return handler.apiKey();
    }

    @Override
    public short minVersion() {
        return handler.minVersion();
    }

    @Override
    public short maxVersion() {
        return handler.maxVersion();
    }

    @Override
    public short advertisedMinVersion() {
        return handler.advertisedMinVersion();
    }

    @Override
    public short requestHeaderVersion(short version) {
        return handler.requestHeaderVersion(version);
    }

    @Override
    public boolean isAdvertised() {
        return handler.isAdvertised();
    }

    @Override
    public boolean isHarmfulWhenLate(short version) {
        return handler.isHarmfulWhenLate(version);
    }

    @Override
    public boolean waitsForOthers() {
        return handler.waitsForOthers();
    }
}
