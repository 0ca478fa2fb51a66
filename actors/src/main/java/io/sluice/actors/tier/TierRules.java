/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import io.sluice.log.LogView;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectName;
import java.util.List;

/** The decisions that the safety of tiering rests on. The simulation replaces them with mistakes, and must find each. */
class TierRules {
    /** Only what is committed and decided is uploaded. Whatever a deposed leader still uploads is then correct. */
    long uploadLimit(LogView view) {
        return view.lastStableOffset();
    }

    /** A leader changes nothing before the manifest has its epoch. From then on, no predecessor's write can succeed. */
    boolean isClaimed(Manifest manifest, int epoch) {
        return manifest.epoch() == epoch;
    }

    /** A request without an answer may have succeeded, so the manifest is read again. */
    boolean forgetsManifestAfterFailure() {
        return true;
    }

    /** Whether an object that a claimed manifest does not list will never be listed. A successor may list its own. */
    boolean isOrphan(ObjectName unlisted, Manifest manifest) {
        return unlisted.epoch() < manifest.epoch()
                || (unlisted.epoch() == manifest.epoch() && !mayStillList(unlisted, manifest));
    }

    /**
     * A write of this leader that is on its way, or a retry, may list a segment from the log start on. A new page never
     * begins the list, and always ends where the newest segment begins.
     */
    private static boolean mayStillList(ObjectName own, Manifest manifest) {
        List<Manifest.Entry> entries = manifest.entries();
        if (!own.isPage()) {
            return own.baseOffset() >= manifest.startOffset();
        }
        return own.baseOffset() > manifest.startOffset()
                && !entries.isEmpty()
                && own.endOffset() >= entries.get(entries.size() - 1).baseOffset();
    }
}
