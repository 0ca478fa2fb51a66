/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.mirror.MirrorUtils;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The records of one partition in a poll, which are adjacent.
 *
 * @param first the source's offset of the first record
 * @param lastIndex where the last record is in the poll
 */
record Run(TopicPartition partition, long first, int lastIndex) {
    static List<Run> of(List<SourceRecord> records) {
        List<Run> runs = new ArrayList<>();
        for (int next = 0; next < records.size(); ) {
            SourceRecord first = records.get(next);
            next = endOf(records, next);
            runs.add(new Run(MirrorUtils.unwrapPartition(first.sourcePartition()), offset(first), next - 1));
        }
        return runs;
    }

    /** Connect stores only the position of a partition's last record, so the others stay as they are. */
    void advance(Position position, List<SourceRecord> records) {
        SourceRecord last = records.get(lastIndex);
        records.set(
                lastIndex,
                new SourceRecord(
                        last.sourcePartition(),
                        position.advance(first, offset(last)),
                        last.topic(),
                        last.kafkaPartition(),
                        last.keySchema(),
                        last.key(),
                        last.valueSchema(),
                        last.value(),
                        last.timestamp(),
                        last.headers()));
    }

    /** A binary search, so that there is no work for each record. */
    private static int endOf(List<SourceRecord> records, int start) {
        int inside = start;
        int outside = records.size();
        while (outside - inside > 1) {
            int middle = (inside + outside) >>> 1;
            if (records.get(middle).sourcePartition().equals(records.get(start).sourcePartition())) {
                inside = middle;
            } else {
                outside = middle;
            }
        }
        return outside;
    }

    private static long offset(SourceRecord record) {
        return (Long) record.sourceOffset().get(MirrorUtils.OFFSET_KEY);
    }
}
