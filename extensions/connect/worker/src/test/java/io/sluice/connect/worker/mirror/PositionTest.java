/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.connect.mirror.MirrorUtils;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PositionTest {
    private static final Uuid OTHER = new Uuid(9, 9);
    private static final TopicIds IDS = new TopicIds(new Uuid(1, 1), new Uuid(2, 2));

    private final Map<String, Object> stored = new Position(null, IDS).advance(5, 9);

    @Test
    void itBelongsToTheTopicsOfItsFirstRecord() {
        assertThat(stored).containsOnlyKeys("offset", "sourceId", "copyId");
        assertThat(new Position(stored, IDS).isOfDeletedTopic()).isFalse();
        assertThat(new Position(stored, new TopicIds(OTHER, IDS.copy())).isOfDeletedTopic())
                .isTrue();
        assertThat(new Position(stored, new TopicIds(IDS.source(), OTHER)).isOfDeletedTopic())
                .isTrue();
    }

    @Test
    void oneWithoutIdsGetsThemButStaysUnidentified() {
        Map<String, Object> adopted = new Position(Map.of("offset", 9L), IDS).advance(10, 10);

        assertThat(new Position(adopted, IDS).advance(11, 11))
                .containsEntry("sourceId", IDS.source().toString())
                .containsEntry("unidentified", true);
    }

    @Test
    void aSourceWithoutIdsIsCopiedAndItsRewindIsRemembered() {
        var ids = new TopicIds(Uuid.ZERO_UUID, IDS.copy());
        var position = new Position(new Position(null, ids).advance(0, 9), ids);

        position.advance(0, 3);

        assertThat(position.isOfDeletedTopic()).isFalse();
        assertThat(position.advance(4, 20)).containsOnlyKeys("offset", "copyId", "unidentified", "rewound");
    }

    @Test
    void onlyTheDeletedPartOfAGapIsMissed() {
        var position = new Position(stored, IDS);

        position.explainGapBefore(20, 14);

        assertThat(position.advance(20, 20)).containsEntry("missed", 4L);
        assertThat(position.hasUnusualGapBefore(22)).isTrue();
    }

    @Test
    void theJumpOfARestoredSourceHidesNoLaterGap() {
        var position = new Position(stored, IDS);
        long first = 100_000_000_000_005L;

        position.explainGapBefore(first, 0);

        assertThat(position.advance(first, first)).doesNotContainKeys("missed", "rewound");
        assertThat(position.hasUnusualGapBefore(first + 10)).isTrue();
    }

    @Test
    void theSourceIsAskedOnlyOnceAboutItsMarkers() {
        var position = new Position(stored, IDS);

        position.explainGapBefore(11, 0);

        assertThat(position.advance(11, 19)).doesNotContainKey("missed");
        assertThat(position.hasUnusualGapBefore(21)).isFalse();
        assertThat(position.hasUnusualGapBefore(22)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "transforms, mask, true",
        "transforms, '', false",
        "consumer.auto.offset.reset, latest, true",
        "source.consumer.isolation.level, read_uncommitted, true",
        "source.consumer.isolation.level, read_committed, false"
    })
    void aSettingThatAltersTheCopyIsRememberedAfterItIsRemoved(String name, String value, boolean alters) {
        var before = new Position(stored, IDS).copiedWith(Map.of(name, value)).advance(10, 10);

        var after = new Position(before, IDS).copiedWith(Map.of()).advance(11, 11);

        assertThat(after.containsKey("altered")).isEqualTo(alters);
    }

    @Test
    void idsAndOffsetsShowADamagedCopy() {
        var rewound = new Position(stored, IDS).advance(3, 9);

        assertThat(damage(stored, Map.of("t", IDS), 10)).isEmpty();
        assertThat(damage(stored, Map.of("t", IDS), 9)).contains("that the source has lost");
        assertThat(damage(rewound, Map.of("t", IDS), 10)).contains("that the source has lost");
        assertThat(damage(stored, Map.of("t", new TopicIds(OTHER, IDS.copy())), 10))
                .contains("created again");
        assertThat(damage(stored, Map.of(), 10)).contains("was deleted");
    }

    private static String damage(Map<String, Object> position, Map<String, TopicIds> ids, long end) {
        var partition = new TopicPartition("t", 0);
        return String.join(
                "\n", new DamagedCopies("east", ids, Map.of(partition, end)).lines(Map.of(partition, position)));
    }

    @Test
    void theLastRecordOfEachPartitionCarriesIt() {
        List<SourceRecord> records = new ArrayList<>();
        for (int partition : new int[] {2, 2, 2, 0, 1, 1}) {
            var offset = MirrorUtils.wrapOffset(records.size());
            records.add(new SourceRecord(Position.key("east", "t", partition), offset, "t", partition, null, null));
        }

        Run.of(records).forEach(run -> run.advance(new Position(null, IDS), records));

        assertThat(records)
                .extracting(record -> record.sourceOffset().containsKey("sourceId"))
                .containsExactly(false, false, true, true, false, true);
    }
}
