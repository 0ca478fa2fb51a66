/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.access;

import io.sluice.security.image.SecuredCluster;
import io.sluice.security.image.SecuredCluster.Sources;
import java.util.Map;
import java.util.function.Supplier;

/** Knows whose dead letters each topic has, because the right to read them follows that to read their sources. Thread-safe. */
public final class DeadLetterSources {
    private record Known(long metadataOffset, Map<String, Sources> byTopic) {}

    private final Supplier<? extends SecuredCluster> metadata;
    private volatile Known known = new Known(Long.MIN_VALUE, Map.of());

    public DeadLetterSources(Supplier<? extends SecuredCluster> metadata) {
        this.metadata = metadata;
    }

    /** The result is the same object for as long as nothing in it changes. */
    Map<String, Sources> byTopic() {
        SecuredCluster image = metadata.get();
        Known before = known;
        if (before.metadataOffset() == image.offset()) {
            return before.byTopic();
        }
        Map<String, Sources> all = image.deadLetterSources();
        Known after = new Known(image.offset(), all.equals(before.byTopic()) ? before.byTopic() : all);
        known = after;
        return after.byTopic();
    }
}
