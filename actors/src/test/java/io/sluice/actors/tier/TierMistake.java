/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import io.sluice.log.LogView;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectName;
import java.io.IOException;

/** Plausible mistakes in tiering. Those without rules of their own are planted in the simulated store or replica. */
public enum TierMistake {
    NONE,
    UPLOADS_UP_TO_THE_HIGH_WATERMARK,
    WRITES_THE_MANIFEST_WITHOUT_A_CONDITION,
    WRITES_THE_MANIFEST_BEFORE_THE_OBJECT,
    EVICTS_BEFORE_THE_MANIFEST_IS_ACKNOWLEDGED,
    TAKES_A_TIMEOUT_FOR_A_FAILURE,
    SWEEPS_BEFORE_THE_CLAIM,
    SWEEPS_A_HIGHER_EPOCH,
    SENDS_THE_LOCAL_START_AS_THE_LOG_START,
    RESTARTS_WITHOUT_THE_SNAPSHOT,
    DELETES_OBJECTS_BEFORE_THE_START_HAS_MOVED,
    ELECTS_UNCLEANLY_WITHOUT_THE_MANIFEST;

    /** The product's class, with this mistake if it is one in the rules. */
    public Tiering tiering(Tiering.Host host, boolean isTiered) throws IOException {
        TierMistake mistake = this;
        return new Tiering(host, "partition", isTiered, new TierRules() {
            @Override
            long uploadLimit(LogView view) {
                return mistake == UPLOADS_UP_TO_THE_HIGH_WATERMARK ? view.highWatermark() : super.uploadLimit(view);
            }

            @Override
            boolean forgetsManifestAfterFailure() {
                return mistake != TAKES_A_TIMEOUT_FOR_A_FAILURE && super.forgetsManifestAfterFailure();
            }

            @Override
            boolean isOrphan(ObjectName unlisted, Manifest manifest) {
                return super.isOrphan(unlisted, manifest)
                        || (mistake == SWEEPS_A_HIGHER_EPOCH && unlisted.epoch() > manifest.epoch());
            }
        });
    }
}
