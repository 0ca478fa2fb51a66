/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.kafka.api.Api;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.ApiRegistry;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.sasl.SaslSession;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;

/** What this broker speaks: the registered APIs, and the features of the cluster (KIP-35, KIP-511, KIP-584). */
final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequestData, ApiVersionsResponseData> {
    static final short KEY = 18;

    /** From this version on a client names itself. */
    private static final short CLIENT_SOFTWARE_VERSION = 3;

    /** Clients that send an older version reject a supported feature whose range starts at 0 (KAFKA-17011). */
    private static final short RANGES_FROM_ZERO_VERSION = 4;

    private final Node node;
    private final Supplier<ApiRegistry> registry;

    ApiVersionsHandler(Node node, Supplier<ApiRegistry> registry) {
        this.node = node;
        this.registry = registry;
    }

    @Override
    public short apiKey() {
        return KEY;
    }

    @Override
    public CompletionStage<ApiVersionsResponseData> handle(RequestContext context, ApiVersionsRequestData request) {
        Optional<CompletionStage<ErrorCode>> refusal = SaslSession.refuseApiVersions(context);
        if (refusal.isPresent()) {
            return refusal.get().thenApply(error -> new ApiVersionsResponseData().setErrorCode(error.code()));
        }
        if (context.apiVersion() >= CLIENT_SOFTWARE_VERSION && !named(request)) {
            return CompletableFuture.completedFuture(
                    new ApiVersionsResponseData().setErrorCode(ErrorCode.INVALID_REQUEST.code()));
        }
        return CompletableFuture.completedFuture(versions(context.apiVersion()));
    }

    /** Name and version of the client's software: letters, digits, dots and dashes (KIP-511). */
    private static boolean named(ApiVersionsRequestData request) {
        return isSoftwareName(request.clientSoftwareName()) && isSoftwareName(request.clientSoftwareVersion());
    }

    private static boolean isSoftwareName(String name) {
        if (name.isEmpty() || !Character.isLetterOrDigit(name.charAt(0))) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c > 127 || !(Character.isLetterOrDigit(c) || c == '.' || c == '-')) {
                return false;
            }
        }
        return Character.isLetterOrDigit(name.charAt(name.length() - 1));
    }

    private ApiVersionsResponseData versions(short apiVersion) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        for (Api api : registry.get().all()) {
            if (!api.isAdvertised()) {
                continue;
            }
            response.apiKeys()
                    .add(new ApiVersion()
                            .setApiKey(api.apiKey())
                            .setMinVersion(api.advertisedMinVersion())
                            .setMaxVersion(api.maxVersion()));
        }
        addSupportedFeatures(response, apiVersion);
        addFinalizedFeatures(response);
        return response;
    }

    private void addSupportedFeatures(ApiVersionsResponseData response, short apiVersion) {
        MetadataLevels known = node.levels();
        response.supportedFeatures().add(supported(MetadataLevels.FEATURE, known.min(), known.max()));
        for (ClusterFeature feature : ClusterFeature.values()) {
            if (apiVersion >= RANGES_FROM_ZERO_VERSION) {
                response.supportedFeatures().add(supported(feature.feature(), (short) 0, feature.max()));
            }
        }
    }

    private static SupportedFeatureKey supported(String name, short min, short max) {
        return new SupportedFeatureKey().setName(name).setMinVersion(min).setMaxVersion(max);
    }

    /** In the protocol, a feature at level 0 is one that is not listed. */
    private void addFinalizedFeatures(ApiVersionsResponseData response) {
        MetadataImage image = node.metadata();
        image.features().forEach((name, level) -> {
            if (level > 0) {
                response.finalizedFeatures()
                        .add(new FinalizedFeatureKey()
                                .setName(name)
                                .setMinVersionLevel(level)
                                .setMaxVersionLevel(level));
            }
        });
        response.setFinalizedFeaturesEpoch(Math.max(0, image.offset() - 1));
    }

    /** The answer to a version that is newer than ours: in version 0, with our own range only (KIP-511). */
    ApiVersionsResponseData tooNew() {
        ApiVersionsResponseData response =
                new ApiVersionsResponseData().setErrorCode(ErrorCode.UNSUPPORTED_VERSION.code());
        response.apiKeys()
                .add(new ApiVersion().setApiKey(KEY).setMinVersion(minVersion()).setMaxVersion(maxVersion()));
        return response;
    }
}
