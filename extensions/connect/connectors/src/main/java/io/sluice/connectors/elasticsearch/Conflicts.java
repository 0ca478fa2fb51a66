/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.Change;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The documents that have skipped their last record, because their version is above its offset. A sink that repeats
 * records soon reaches that version. One from another topic or partition leaves the document out of date.
 */
final class Conflicts {
    /** Beyond these, the warning of an index stays until a user deletes it. */
    private static final int MAX_DOCUMENTS = 100_000;

    private static final String UNTRACKED = "";

    private static final class Skipped {
        final Set<String> ids = new HashSet<>();
        final String warning;
        boolean shown;

        /** A warning that a user has deleted comes back only if another record is skipped. */
        boolean grown;

        Skipped(Action first) {
            warning = "The index " + first.index() + " skips records from " + Change.position(first.record())
                    + " on, because their documents have higher versions. This ends by itself if the sink only"
                    + " repeats records. If the keys had another topic or partition before, fill a new index";
        }
    }

    private final Map<String, Skipped> byIndex = new HashMap<>();
    private int documents;

    void skipped(Action action) {
        Skipped skipped = byIndex.computeIfAbsent(action.index(), first -> new Skipped(action));
        skipped.grown = true;
        if (skipped.ids.add(documents < MAX_DOCUMENTS ? action.id() : UNTRACKED)) {
            documents++;
        }
    }

    void written(Action action) {
        Skipped skipped = byIndex.get(action.index());
        if (skipped != null && skipped.ids.remove(action.id())) {
            documents--;
        }
    }

    /** Call it before the offsets of a batch can be committed. */
    void report(Consumer<String> warn, Consumer<String> withdraw) {
        for (Skipped skipped : byIndex.values()) {
            if (!skipped.ids.isEmpty() && skipped.grown) {
                warn.accept(skipped.warning);
                skipped.shown = true;
            } else if (skipped.ids.isEmpty() && skipped.shown) {
                withdraw.accept(skipped.warning);
            }
            skipped.grown = false;
        }
        byIndex.values().removeIf(skipped -> skipped.ids.isEmpty());
    }
}
