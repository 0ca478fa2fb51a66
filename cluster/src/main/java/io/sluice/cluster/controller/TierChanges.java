/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Changes of the {@link TierImage}. */
final class TierChanges {
    private TierChanges() {}

    static Decision<ErrorCode> decide(MetadataImage image, ControllerRequest.SetTierStore request) {

        return image.tier().storeId() == null
                ? new Decision<>(List.of(new MetadataRecord.TierStoreSet(request.id())), ErrorCode.NONE)
                : Decision.nothing(ErrorCode.NONE);
    }

    static Decision<ErrorCode> decide(MetadataImage image, ControllerRequest.ForgetTiered request) {
        return image.tier().ended().contains(request.ended())
                ? new Decision<>(List.of(new MetadataRecord.TierForgotten(request.ended())), ErrorCode.NONE)
                : Decision.nothing(ErrorCode.NONE);
    }

    /**
     * The record that must be in one batch with a change of a topic's settings, if there is one.
     *
     * @param configs what is set afterwards; nothing if the topic is deleted
     */
    static Optional<MetadataRecord> recordFor(MetadataImage image, UUID topicId, Map<String, String> configs) {
        boolean before = image.topic(topicId)
                .filter(topic -> TierImage.isEnabled(topic.configs()))
                .isPresent();
        if (before == TierImage.isEnabled(configs)) {
            return Optional.empty();
        }
        int generation = image.tier().generation(topicId);
        return Optional.of(
                before
                        ? new MetadataRecord.TierEnded(new TierImage.Ended(topicId, generation))
                        : new MetadataRecord.TierEnabled(topicId, generation + 1));
    }

    static void checkInternal(Map<String, String> configs) throws Refusal {
        if (TierImage.isEnabled(configs)) {
            throw new Refusal(ErrorCode.INVALID_CONFIG, TierImage.ENABLE + ": an internal topic can't be tiered");
        }
    }
}
