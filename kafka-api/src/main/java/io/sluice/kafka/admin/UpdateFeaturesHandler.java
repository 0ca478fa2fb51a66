/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;

/** Changes a feature of the cluster (KIP-584): the metadata level or a {@link ClusterFeature}. */
final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequestData, UpdateFeaturesResponseData> {
    private static final short FIRST_WITHOUT_RESULTS = 2;
    private static final byte SAFE_DOWNGRADE = 2;
    private static final byte UNSAFE_DOWNGRADE = 3;

    private final Node node;

    UpdateFeaturesHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 57;
    }

    @Override
    public CompletionStage<UpdateFeaturesResponseData> handle(
            RequestContext context, UpdateFeaturesRequestData request) {
        if (request.featureUpdates().size() != 1) {
            return CompletableFuture.completedFuture(response(
                    context, request, new Outcome(ErrorCode.INVALID_REQUEST, "Change exactly one feature at a time.")));
        }
        FeatureUpdateKey update = request.featureUpdates().iterator().next();
        return apply(update, request).thenApply(outcome -> {
            if (!request.validateOnly()) {
                ChangeAudit.write(context, outcome.error(), update.feature() + "=" + update.maxVersionLevel());
            }
            return response(context, request, outcome);
        });
    }

    private CompletionStage<Outcome> apply(FeatureUpdateKey update, UpdateFeaturesRequestData request) {
        short level = update.maxVersionLevel();
        if (update.feature().equals(MetadataLevels.FEATURE)) {
            return node.controller().raiseLevel(level, request.validateOnly(), request.timeoutMs());
        }
        return ClusterFeature.named(update.feature())
                .map(feature -> node.controller()
                        .setFeature(
                                feature, level, allowsDowngrade(update), request.validateOnly(), request.timeoutMs()))
                .orElseGet(() -> CompletableFuture.completedFuture(unknown(update.feature())));
    }

    private static Outcome unknown(String name) {
        String others =
                Stream.of(ClusterFeature.values()).map(ClusterFeature::feature).collect(Collectors.joining(", "));
        return new Outcome(
                ErrorCode.INVALID_UPDATE_VERSION,
                "Unknown feature " + name + ". The features are " + MetadataLevels.FEATURE + ", " + others + ".");
    }

    /** Version 0 of the request has a flag, and later versions have a type. */
    private static boolean allowsDowngrade(FeatureUpdateKey update) {
        return update.allowDowngrade()
                || update.upgradeType() == SAFE_DOWNGRADE
                || update.upgradeType() == UNSAFE_DOWNGRADE;
    }

    /** Older clients look at the results of each feature, newer ones at the error alone. */
    private static UpdateFeaturesResponseData response(
            RequestContext context, UpdateFeaturesRequestData request, Outcome outcome) {
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData();
        if (context.apiVersion() >= FIRST_WITHOUT_RESULTS) {
            return response.setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
        }
        for (FeatureUpdateKey update : request.featureUpdates()) {
            response.results()
                    .add(ResponseEntries.updatableFeatureResult()
                            .setFeature(update.feature())
                            .setErrorCode(outcome.error().code())
                            .setErrorMessage(outcome.message()));
        }
        return response;
    }
}
