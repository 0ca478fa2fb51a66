/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.AlterShareOffsets;
import io.sluice.actors.group.GroupRequest.DeleteShareOffsets;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupType;
import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import java.util.Optional;

/** Keeps the requests of consumer, share and streams groups from their coordinators while the cluster's feature is off. */
public final class GroupFeatures {
    private static final String PROTOCOLS = "group.coordinator.rebalance.protocols";

    private GroupFeatures() {}

    /** The response {@code UNSUPPORTED_VERSION}, or empty if the request may be served. */
    public static <R extends GroupResponse> Optional<R> refusal(GroupRequest<R> request, MetadataImage image) {
        GroupType type = typeOf(request);
        ClusterFeature feature = switch (type) {
            case SHARE -> ClusterFeature.SHARE;
            case STREAMS -> ClusterFeature.STREAMS;
            case CLASSIC, CONSUMER -> ClusterFeature.GROUP;
        };
        if (type == GroupType.CLASSIC || feature.of(image) > 0) {
            return Optional.empty();
        }
        return Optional.of(request.failed(
                ErrorCode.UNSUPPORTED_VERSION,
                "The feature " + feature.feature() + " is disabled. Enable it with kafka-features."));
    }

    /** The same for a Kafka client, for which the broker's settings can also turn a protocol off. */
    public static <R extends GroupResponse> Optional<R> refusalOfKafkaClient(
            GroupRequest<R> request, MetadataImage image, BrokerSettings settings) {
        return whyTurnedOff(typeOf(request), settings)
                .map(reason -> request.failed(ErrorCode.UNSUPPORTED_VERSION, reason))
                .or(() -> refusal(request, image));
    }

    /** The message for Kafka clients if the settings turn off the APIs of this type of group. */
    public static Optional<String> whyTurnedOff(GroupType type, BrokerSettings settings) {
        if (type == GroupType.SHARE && !settings.booleanValue("group.share.enable")) {
            return Optional.of("Share groups are disabled, because this broker has group.share.enable=false.");
        } else if ((type == GroupType.CONSUMER || type == GroupType.STREAMS)
                && !settings.string(PROTOCOLS).contains(type.label())) {
            return Optional.of(
                    "The " + type.label() + " protocol is disabled, because it is not in " + PROTOCOLS + ".");
        }
        return Optional.empty();
    }

    private static GroupType typeOf(GroupRequest<?> request) {
        if (request instanceof EpochHeartbeat heartbeat) {
            return heartbeat.type();
        } else if (request instanceof DescribeEpochGroup describe) {
            return describe.type();
        } else if (request instanceof StreamsHeartbeat || request instanceof DescribeStreamsGroup) {
            return GroupType.STREAMS;
        }
        return request instanceof AlterShareOffsets || request instanceof DeleteShareOffsets
                ? GroupType.SHARE
                : GroupType.CLASSIC;
    }
}
