/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class OffsetTranslationTest {
    @Property(tries = 600)
    void aGroupNeitherRepeatsNorMissesARecordFromAnyOffset(@ForAll long seed) {
        Random random = new Random(seed);
        CopiedLog log = CopiedLog.random(random);
        var translation = new OffsetTranslation(log.search(1 + random.nextInt(20)), log.compacts(), log.lastCopied());
        Set<Long> inSource =
                log.source().records().stream().map(ListLog.Stored::origin).collect(Collectors.toSet());

        for (long offset = 0; offset <= log.source().end() + 1; offset++) {
            long committed = offset;
            OffsetTranslation.Result result = translation.translate(committed, 0);

            List<ListLog.Stored> unread = log.copy().records().stream()
                    .filter(record -> record.origin() >= committed && inSource.contains(record.origin()))
                    .toList();
            long expired =
                    inSource.stream().filter(origin -> origin >= committed).count() - unread.size();
            long next = unread.isEmpty() ? log.copy().end() : unread.get(0).offset();
            assertThat(result)
                    .as("offset %d of %s", committed, log)
                    .isEqualTo(new OffsetTranslation.Result(next, true, log.compacts() ? 0 : expired, 0));
        }
    }

    @Test
    void aGroupAtTheEndReadsWhatAnEarlyProducerHasWrittenToTheCopy() {
        var search = new RecordSearch(ListLog.of(1, 2, 3), ListLog.of(1, 2, 3, 8, 9));

        assertThat(new OffsetTranslation(search, false, 2).translate(3, 0).offset())
                .isEqualTo(3);
    }

    @Test
    void aCopyWithOtherRecordsKeepsTheCautiousOffset() {
        var search = new RecordSearch(ListLog.of(1, 2, 3, 4), ListLog.of(5, 6, 7, 8));

        assertThat(new OffsetTranslation(search, false, 3).translate(3, 1))
                .isEqualTo(new OffsetTranslation.Result(1, false, 0, 2));
    }

    @Test
    void aHoleInTheCopyIsNotTakenForRetention() {
        var search = new RecordSearch(ListLog.of(1, 2, 3, 4), ListLog.of(1, 2, 4));

        assertThat(new OffsetTranslation(search, false, 3).translate(2, 0).isExact())
                .isFalse();
    }

    @Test
    void manyWindowsOfRecordsThatOnlyTheCopyHasCompactedTakeFewPasses() {
        ListLog source = new ListLog(
                0,
                2000,
                IntStream.range(0, 2000)
                        .mapToObj(i -> new ListLog.Stored(i, i, i % 3, i, 0))
                        .toList());

        var match = new RecordSearch(source, source.compacted(0, 2000, 2000), 10).first(0);

        assertThat(match).contains(new RecordSearch.Match(1997, 1997));
        assertThat(source.passes()).hasValue(2);
    }
}
