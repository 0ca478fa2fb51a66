/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VerificationTest {
    @Property(tries = 1000)
    void retentionAndCompactionAreNoDifference(@ForAll long seed) {
        Random random = new Random(seed);
        CopiedLog log = CopiedLog.random(random);
        var verification = new Verification(log.search(1 + random.nextInt(20)), 1 + random.nextInt(12));

        Verification.Result result = log.compacts() ? verification.keys(log.expires()) : verification.records();

        assertThat(result.difference()).as("%s", log).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 3 4 | the source has 4 records, and the copy has 3 records",
                "1 2 4 | the source has 4 records, and the copy has 3 records",
                "1 2 3 | the source has 4 records, and the copy has 3 records",
                "1 2 2 3 4 | the source has 4 records, and the copy has 5 records",
                "1 2 1 2 3 4 | the source has 4 records, and the copy has 6 records",
                "1 3 2 4 | the checksums differ",
                "9 2 3 4 | the checksums differ",
                "5 6 7 8 | the checksums differ",
            })
    void aLostRepeatedMovedOrChangedRecordIsFound(String values, String difference) {
        ListLog copy = ListLog.of(
                Arrays.stream(values.split(" ", -1)).mapToInt(Integer::parseInt).toArray());

        var result = new Verification(new RecordSearch(ListLog.of(1, 2, 3, 4), copy)).records();

        assertThat(result.difference()).contains(difference);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 100})
    void everyKeyIsComparedHoweverFewFitIntoMemory(int keysMax) {
        ListLog source = ListLog.of(IntStream.range(0, 20).toArray());
        assertThat(new Verification(new RecordSearch(source, source), keysMax).keys(false))
                .isEqualTo(new Verification.Result(20, Optional.empty()));

        for (int lost = 0; lost < 20; lost++) {
            List<ListLog.Stored> records = new ArrayList<>(source.records());
            records.remove(lost);
            var search = new RecordSearch(source, new ListLog(0, 20, records));

            assertThat(new Verification(search, keysMax).keys(true).difference())
                    .as("without key %d", lost)
                    .isPresent();
        }
    }

    @Test
    void everyPartOfARecordButItsOffsetCountsInItsHash() {
        List<Long> hashes = List.of(
                hash(0, 1, "ab", "c"),
                hash(0, 2, "ab", "c"),
                hash(0, 1, "a", "bc"),
                hash(0, 1, "ab", ""),
                hash(0, 1, "ab", null),
                hash(0, 1, "ab", "c", new RecordHeader("h", null)),
                hash(0, 1, "ab", "c", new RecordHeader("h", new byte[0])));

        assertThat(hashes).doesNotHaveDuplicates().contains(hash(7, 1, "ab", "c"));
    }

    private static long hash(long offset, long timestamp, String key, String value, Header... headers) {
        var record = new ConsumerRecord<>(
                "t",
                0,
                offset,
                timestamp,
                TimestampType.CREATE_TIME,
                0,
                0,
                key.getBytes(UTF_8),
                value == null ? null : value.getBytes(UTF_8),
                new RecordHeaders(headers),
                Optional.empty());
        return Fingerprint.of(record, Fingerprint.digest()).content();
    }
}
