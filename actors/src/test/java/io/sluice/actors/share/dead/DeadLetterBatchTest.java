/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.dead;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.Record;
import io.sluice.log.batch.Records;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeadLetterBatchTest {
    private static final int MAX_BYTES = 2_000;
    private static final long NOW_MS = 1_700_000_000_000L;

    @Test
    void aCopyHasItsOwnHeadersAndTheCurrentTime() {
        List<Record.Header> headers = List.of(
                new Record.Header("trace", UTF_8.encode("t")),
                new Record.Header("__dlq.errors.offset", UTF_8.encode("77")));
        ByteBuffer stored = BatchBuilder.create()
                .add(5, "k".getBytes(UTF_8), "v".getBytes(UTF_8), headers)
                .build();

        Record letter = first(batch(stored, 0, 0));

        assertThat(letter.timestampMs()).isEqualTo(NOW_MS);
        assertThat(letter.key()).isEqualTo(UTF_8.encode("k"));
        assertThat(letter.value()).isEqualTo(UTF_8.encode("v"));
        assertThat(headers(letter))
                .containsExactly(
                        "trace=t",
                        "__dlq.errors.topic=jobs",
                        "__dlq.errors.partition=3",
                        "__dlq.errors.offset=0",
                        "__dlq.errors.group=workers",
                        "__dlq.errors.delivery.count=1",
                        "__dlq.errors.message=The record was rejected by a consumer.");
    }

    @Test
    void aBatchEndsAtTheSizeLimit() {
        DeadLetterBatch batch = batch(records(700, 700, 700), 0, 2);

        assertThat(batch.nextOffset()).isEqualTo(2);
        assertThat(batch.bytes().remaining()).isLessThanOrEqualTo(MAX_BYTES);
    }

    @Test
    void aBatchEndsWhereTheReadHasEnded() {
        assertThat(batch(records(1, 1), 1, 5).count()).isEqualTo(1);
    }

    @Test
    void aRecordThatFillsABatchIsCopiedWhole() {
        assertThat(first(batch(records(MAX_BYTES), 0, 0)).value().remaining()).isEqualTo(MAX_BYTES);
    }

    @Test
    void aRecordThatIsTooLargeIsNamedButNotCopied() {
        Record letter = first(batch(records(2 * MAX_BYTES), 0, 0));

        assertThat(letter.value()).isNull();
        assertThat(headers(letter)).last().asString().contains("segment.bytes");
    }

    @Test
    void aCompactedRecordDoesNotGetTheValueOfTheNextOne() {
        Record next = new Record(1, 0, null, UTF_8.encode("next"), List.of());

        Record letter =
                first(batch(BatchBuilder.create().baseOffset(0).add(next).build(), 0, 0));

        assertThat(letter.value()).isNull();
        assertThat(headers(letter)).last().asString().contains("deleted");
    }

    @Test
    void anUndecodableRecordIsNamedButNotCopied() {
        Record letter = first(batch(records(100).put(BatchHeader.SIZE, (byte) 1), 0, 0));

        assertThat(letter.value()).isNull();
        assertThat(headers(letter)).last().asString().contains("unreadable");
    }

    private static ByteBuffer records(int... sizes) {
        BatchBuilder builder = BatchBuilder.create();
        Arrays.stream(sizes).forEach(size -> builder.add(0, null, new byte[size]));
        return builder.build();
    }

    private static DeadLetterBatch batch(ByteBuffer stored, long first, long last) {
        TopicPartition source = new TopicPartition(new UUID(1, 1), "jobs", 3);
        DeadLetters letters =
                new DeadLetters("workers", source, true, 5, 0, List.of(new AcquiredRange(first, last, 1)));
        return new DeadLetterBatch(letters, Originals.in(stored, 100, 1 << 20), MAX_BYTES, 2 * MAX_BYTES, NOW_MS);
    }

    private static Record first(DeadLetterBatch batch) {
        return Records.in(batch.bytes()).iterator().next();
    }

    private static List<String> headers(Record letter) {
        return letter.headers().stream()
                .map(header -> header.key() + "=" + UTF_8.decode(header.value()))
                .toList();
    }
}
