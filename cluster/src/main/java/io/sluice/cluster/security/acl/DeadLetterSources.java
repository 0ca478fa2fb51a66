/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.security.acl;

import io.sluice.cluster.metadata.Marks;
import io.sluice.cluster.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Knows whose dead letters each topic has, because the right to read them follows that to read their sources. Thread-safe. */
public final class DeadLetterSources {
    /** @param sufficient whether the right on the sources replaces an ALLOW on the topic */
    record Sources(List<Resource> topics, boolean sufficient) {}

    private record Known(long metadataOffset, Map<String, Sources> byTopic) {}

    private final Supplier<? extends MetadataImage> metadata;
    private volatile Known known = new Known(Long.MIN_VALUE, Map.of());

    public DeadLetterSources(Supplier<? extends MetadataImage> metadata) {
        this.metadata = metadata;
    }

    /** The result is the same object for as long as nothing in it changes. */
    Map<String, Sources> byTopic() {
        MetadataImage image = metadata.get();
        Known before = known;
        if (before.metadataOffset() == image.offset()) {
            return before.byTopic();
        }
        Map<String, Sources> all = image.topics().values().stream()
                .filter(topic -> topic.configs().containsKey(Marks.DEAD_LETTERS_OF))
                .collect(Collectors.toMap(
                        MetadataImage.TopicInfo::name,
                        topic -> new Sources(
                                Marks.of(topic.configs(), Marks.DEAD_LETTERS_OF).stream()
                                        .map(Resource::topic)
                                        .toList(),
                                topic.configs().containsKey(Marks.DEAD_LETTERS_ONLY))));
        Known after = new Known(image.offset(), all.equals(before.byTopic()) ? before.byTopic() : all);
        known = after;
        return after.byTopic();
    }
}
