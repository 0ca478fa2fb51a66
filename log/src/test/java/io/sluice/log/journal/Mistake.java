/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import java.nio.file.Path;

/** Plausible mistakes, which the disk makes in the journal's place. The simulation must find each. */
enum Mistake {
    NONE(null),
    DOES_NOT_FORCE_GROUPS(".journal"),
    FREES_FILES_BEFORE_THE_SEGMENTS_ARE_FORCED(".log"),
    DOES_NOT_FORCE_THE_FOLDER_OF_A_LOG("-partition"),
    DOES_NOT_FORCE_THE_FOLDER_OF_A_TOPIC("-topic"),
    DOES_NOT_FORCE_THE_FOLDER_OF_THE_JOURNAL("/journal"),
    TRUSTS_THE_PAGE_CACHE(null),
    REUSES_THE_SALT(null);

    private final String unforcedEnding;

    Mistake(String unforcedEnding) {
        this.unforcedEnding = unforcedEnding;
    }

    boolean skipsForceOf(Path path) {
        return unforcedEnding != null && path.toString().endsWith(unforcedEnding);
    }
}
