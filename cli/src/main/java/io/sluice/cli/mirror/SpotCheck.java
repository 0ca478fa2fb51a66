/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Looks for the first and the last copied record of each partition in its copy. A log loses records only at its ends,
 * so this finds a truncated copy without reading what lies between.
 */
record SpotCheck(Survey survey, Cluster source, Cluster here) {
    /** Retention goes by the clocks of the nodes, and goes on during the check. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(10);

    /** A search by time reads the whole copy if an early record has a late timestamp, so the end is tried first. */
    private static final long TAIL_OFFSETS = 10_000;

    /** The partitions of the source whose copies lack such a record. */
    Set<TopicPartition> cut() {
        var integrity = new Integrity(survey);
        Set<String> skipped = new HashSet<>(integrity.damaged());
        skipped.addAll(integrity.altered());
        Map<TopicPartition, Long> copyStarts =
                here.starts(Topic.partitionsOf(survey.copies().values()));
        Map<TopicPartition, Long> firsts = new HashMap<>();
        Map<TopicPartition, Long> lasts = new HashMap<>();
        survey.progress().forEach((partition, progress) -> {
            if (progress.lastCopied() >= progress.start() && !skipped.contains(partition.topic())) {
                lasts.put(partition, progress.lastCopied());
                if (copyStarts.get(survey.mirror().copyOf(partition)) > 0) {
                    firsts.put(partition, progress.start());
                }
            }
        });
        Set<TopicPartition> cut = new HashSet<>(lacking(firsts, firsts.keySet(), false));
        cut.addAll(lacking(lasts, firsts.keySet(), true));
        return cut;
    }

    /** Whether compaction may remove this record of the log. */
    static boolean isObsolete(Fingerprint record, Log log) {
        boolean[] isObsolete = {record.isTombstone()};
        log.read(record.offset() + 1, later -> {
            isObsolete[0] |= later.key() == record.key();
            return !isObsolete[0];
        });
        return isObsolete[0];
    }

    /** @param trimmed the partitions whose copies no longer begin at 0 */
    private Set<TopicPartition> lacking(
            Map<TopicPartition, Long> offsets, Set<TopicPartition> trimmed, boolean isLast) {
        Map<TopicPartition, Long> ends = new HashMap<>(offsets);
        ends.replaceAll((partition, unused) -> survey.progress().get(partition).lastCopied() + 1);
        Map<TopicPartition, Fingerprint> records = source.firstRecords(offsets, ends);
        Map<TopicPartition, Fingerprint> expected = new HashMap<>();
        records.forEach((partition, record) -> {
            Duration age = CLOCK_TOLERANCE.plusMillis(System.currentTimeMillis() - record.timestamp());
            if (copy(partition).keepsTimestamp(record.timestamp())
                    && !(trimmed.contains(partition) && copy(partition).mayHaveExpired(age))) {
                expected.put(survey.mirror().copyOf(partition), record);
            }
        });
        if (isLast) {
            expected.keySet().retainAll(here.lacking(expected, TAIL_OFFSETS));
        }
        Set<TopicPartition> lacking = here.lacking(expected, Long.MAX_VALUE);
        records.keySet().removeIf(partition -> !lacking.contains(survey.mirror().copyOf(partition)));
        Map<TopicPartition, Log> logs = source.stableLogs(records.keySet());
        records.entrySet()
                .removeIf(one -> copy(one.getKey()).compacts() && isObsolete(one.getValue(), logs.get(one.getKey())));
        return records.keySet();
    }

    private Topic copy(TopicPartition partition) {
        return survey.copies().get(partition.topic());
    }
}
