/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.MetadataRecord;
import java.util.List;

/** Changes the version of a {@link ClusterFeature}. */
final class FeatureChanges {
    private FeatureChanges() {}

    /** Every node that supports a feature supports all its versions, so a downgrade loses nothing. */
    static Decision<Outcome> decide(ClusterImage image, ControllerRequest.SetFeature request) {
        ClusterFeature feature = request.feature();
        short current = feature.of(image);
        short wanted = request.version();
        if (wanted < 0 || wanted > feature.max()) {
            return LevelRaising.refused(
                    feature.feature() + " must be between 0 and " + feature.max() + ", not " + wanted + ".");
        } else if (wanted < current && !request.allowDowngrade()) {
            return LevelRaising.refused(feature.feature() + " is " + current + ". Request a downgrade to lower it.");
        } else if (wanted == current || request.validateOnly()) {
            return Decision.nothing(Outcome.DONE);
        }
        return new Decision<>(List.of(new MetadataRecord.FeatureLevelSet(feature.feature(), wanted)), Outcome.DONE);
    }
}
