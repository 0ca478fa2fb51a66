/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import org.apache.kafka.connect.mirror.DefaultConfigPropertyFilter;

/**
 * Keeps the source's retention on a copy. Kafka reports a time from {@code log.retention.hours} or {@code
 * log.roll.hours} as a default, and MirrorMaker would replace it with this cluster's, which may delete records.
 */
public final class SourceRetention extends DefaultConfigPropertyFilter {
    @Override
    public boolean shouldReplicateSourceDefault(String key) {
        return key.startsWith("retention.") || key.equals("segment.ms") || super.shouldReplicateSourceDefault(key);
    }
}
