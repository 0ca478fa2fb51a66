/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenTransactionsTest {
    /** A negative number stands for records that were written between the two requests. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 -3 | none",
                "0 4 | 4 offsets of partition 1 wait behind",
                "2 -3 1 | 3 offsets of partitions 0, 2 wait behind",
                "1 1 1 1 1 1 1 1 1 1 1 | 11 offsets of 11 partitions wait behind"
            })
    void waitingOffsetsAreCounted(String waiting, String note) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        Map<TopicPartition, Long> stable = new HashMap<>();
        for (String offsets : waiting.split(" ", -1)) {
            TopicPartition partition = new TopicPartition("t", ends.size());
            stable.put(partition, 10L);
            ends.put(partition, 10 + Long.parseLong(offsets));
        }

        assertThat(OpenTransactions.note(ends, stable).orElse("none")).startsWith(note);
    }
}
