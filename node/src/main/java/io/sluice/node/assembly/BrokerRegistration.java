/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.cluster.StartupException;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.metadata.MetadataImage.Endpoint;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Registers this broker and its listeners with the controller. */
final class BrokerRegistration {
    /** Of one attempt of several. */
    private static final int ASK_TIMEOUT_MS = 10_000;

    private static final long ASK_AGAIN_MS = 200;
    private static final int REGISTER_TIMEOUT_MS = 30_000;

    private final NodeParts parts;
    private final BrokerSettings settings;
    private final BooleanSupplier stopping;

    BrokerRegistration(NodeParts parts, BooleanSupplier stopping) {
        this.parts = parts;
        this.settings = parts.options.settings();
        this.stopping = stopping;
    }

    CompletionStage<Void> advertise(List<Endpoint> clients) {

        return askUntilAnswered(registration(List.copyOf(clients)), REGISTER_TIMEOUT_MS)
                .thenAccept(error -> {
                    if (error == ErrorCode.UNSUPPORTED_VERSION) {
                        throw new StartupException("could not register this broker: "
                                + parts.options.levels().against(MetadataLevels.of(parts.images.image())));
                    } else if (error != ErrorCode.NONE) {
                        throw StartupException.refused("could not register this broker", error);
                    }
                });
    }

    private ControllerRequest.RegisterBroker registration(List<Endpoint> endpoints) {
        Endpoint first = endpoints.get(0);
        return new ControllerRequest.RegisterBroker(
                settings.nodeId(),
                first.host(),
                first.port(),
                settings.rack().orElse(null),
                parts.directory.directoryId(),
                parts.options.levels(),
                endpoints);
    }

    /**
     * Asks the controller, and again while there is none, or another one by now: a cluster that begins may change its mind. For requests that
     * may be done twice.
     */
    CompletionStage<ErrorCode> askUntilAnswered(ControllerRequest<ErrorCode> request, long timeoutMs) {
        return askUntil(request, parts.options.clock().millis() + timeoutMs);
    }

    private CompletionStage<ErrorCode> askUntil(ControllerRequest<ErrorCode> request, long untilMs) {
        return parts.controllerClient.ask(request, ASK_TIMEOUT_MS).thenCompose(error -> {
            if (!StartupException.isRetriable(error)
                    || stopping.getAsBoolean()
                    || parts.options.clock().millis() >= untilMs) {
                return CompletableFuture.completedFuture(error);
            }
            Executor later = CompletableFuture.delayedExecutor(ASK_AGAIN_MS, TimeUnit.MILLISECONDS, parts.background);
            return CompletableFuture.supplyAsync(() -> askUntil(request, untilMs), later)
                    .thenCompose(again -> again);
        });
    }
}
