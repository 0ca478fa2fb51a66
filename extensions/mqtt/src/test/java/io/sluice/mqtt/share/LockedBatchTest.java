/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import static io.sluice.actors.share.Acknowledgement.Type.ACCEPT;
import static io.sluice.actors.share.Acknowledgement.Type.REJECT;
import static io.sluice.actors.share.Acknowledgement.Type.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.queues.worker.Deliveries;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LockedBatchTest {
    private static final int LOCK_MS = 30_000;
    private static final Message MESSAGE = new Message("a", new byte[0], 1, false, null, MessageProperties.NONE);

    /** The offsets 0 to 7 without 2, each in its second delivery. */
    private static LockedBatch matching(Long... offsets) {
        List<Record> records = LongStream.of(0, 1, 3, 4, 5, 6, 7)
                .mapToObj(offset -> new Record(offset, 0, null, null, List.of()))
                .toList();
        return new LockedBatch(
                new ShareKey("group", new UUID(1, 1), 0),
                new Deliveries(new PartitionName("mqtt", 0), LOCK_MS, records, Collections.nCopies(records.size(), 2)),
                record -> Set.of(offsets).contains(record.offset()) ? MESSAGE : null,
                0);
    }

    @Test
    void otherRecordsAreAcceptedInRangesThatLeaveOutGaps() {
        LockedBatch batch = matching(5L);

        assertThat(batch.takeResults().ranges())
                .containsExactly(
                        new Acknowledgement(0, 1, ACCEPT),
                        new Acknowledgement(3, 4, ACCEPT),
                        new Acknowledgement(6, 7, ACCEPT));
        assertThat(batch.takeResults()).isNull();
        assertThat(batch.isFinished()).isFalse();
    }

    @Test
    void aRenewalCoversWhatIsStillHeldAndNothingElse() {
        // Given 4 rejected, 5 leased, 6 unsent and 7 given up
        LockedBatch batch = matching(4L, 5L, 6L, 7L);
        batch.takeResults();
        assertThat(batch.trim(3)).containsExactly(new AcquiredRange(7, 7, 2));
        batch.lease();
        batch.lease();
        batch.renewIfDue(LOCK_MS / 3 - 1);
        assertThat(batch.takeResults()).isNull();
        batch.settle(4, REJECT);

        // When
        batch.renewIfDue(LOCK_MS / 3);

        // Then
        assertThat(batch.takeResults().ranges())
                .containsExactly(new Acknowledgement(4, 4, REJECT), new Acknowledgement(5, 6, RENEW));
    }

    @Test
    void onlyTheFirstResultOfAMessageCounts() {
        LockedBatch batch = matching(0L);
        batch.takeResults();
        batch.settle(batch.lease().offset(), ACCEPT);

        assertThat(batch.settle(0, REJECT)).isFalse();

        assertThat(batch.takeResults().ranges()).containsExactly(new Acknowledgement(0, 0, ACCEPT));
        assertThat(batch.isFinished()).isTrue();
    }
}
