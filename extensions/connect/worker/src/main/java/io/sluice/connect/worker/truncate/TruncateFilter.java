/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.truncate;

import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Leaves out a TRUNCATE that its compacted topic would refuse. With an invented key it would pass, but readers would
 * take it for the delete of a row.
 *
 * @param isCompacted takes the settings of a source, and a topic
 */
public record TruncateFilter(BiPredicate<Map<String, String>, String> isCompacted, CompactedTopics warnings) {
    /** Takes the result of a poll, which may be null. */
    public List<SourceRecord> apply(Map<String, String> source, List<SourceRecord> records) {
        if (records == null || records.stream().noneMatch(TruncateFilter::isTruncate)) {
            return records;
        }
        List<String> compacted = records.stream()
                .filter(TruncateFilter::isTruncate)
                .map(SourceRecord::topic)
                .distinct()
                .filter(topic -> isCompacted.test(source, topic))
                .toList();
        compacted.forEach(topic -> warnings.leftOut(source.get("name"), topic));
        return records.stream()
                .filter(record -> !(isTruncate(record) && compacted.contains(record.topic())))
                .toList();
    }

    private static boolean isTruncate(SourceRecord record) {
        return record.key() == null
                && record.value() instanceof Struct envelope
                && envelope.schema().field("op") != null
                && "t".equals(envelope.get("op"));
    }
}
