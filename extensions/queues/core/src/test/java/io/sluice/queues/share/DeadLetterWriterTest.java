/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import static io.sluice.testing.Stubs.stub;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.AppendReply;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.dead.DeadLetters.Written;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Marks;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.sharding.FakeLeader;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.LogView;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A queue forgets the records whose dead letters count as written. Here the offsets 5 to 9 have failed. */
class DeadLetterWriterTest {
    private static final TopicPartition SOURCE = new TopicPartition(new UUID(1, 1), "jobs", 0);
    private static final TopicInfo TARGET = new TopicInfo(
            new UUID(2, 2),
            "dlq.jobs",
            false,
            List.of(new PartitionInfo(0, 0, List.of(1))),
            Map.of(Marks.DEAD_LETTERS_OF, "jobs"));
    private static final AppendResult COMMITTED = new AppendResult.Appended(0, 1, -1, 0);

    private final LocalPartitions partitions = new LocalPartitions();
    private final List<AppendReply> appends = new ArrayList<>();
    private RemoteLogs remote = RemoteLogs.NONE;
    private final DeadLetterWriter writer = new DeadLetterWriter(
            () -> stub(MetadataImage.class, Map.of("topic", Optional.of(TARGET))),
            (image, group) -> TARGET.name(),
            stub(ConfigRules.class, Map.of("logConfig", LogConfig.DEFAULTS)),
            new OriginalReader(partitions, new Leaderships(), () -> remote, 1 << 20, Runnable::run),
            new ShareMetrics(),
            InstantSource.system());

    @BeforeEach
    void leadTheTarget() {
        partitions.leads(new FakeLeader(TARGET.id(), 0) {
            @Override
            public void append(ByteBuffer batches, AppendOrigin origin, short acks, int timeoutMs, AppendReply reply) {
                appends.add(reply);
            }
        });
    }

    private CompletableFuture<Written> send(boolean copy) {
        var letters = new DeadLetters("workers", SOURCE, copy, 5, 0, List.of(new AcquiredRange(5, 9, 1)));
        return writer.send(letters).toCompletableFuture();
    }

    private void sourceAnswers(ErrorCode error, long start, long end) {
        var answer = new RemoteLogs.Answer(error, 1, start, end, end, -1, null, List.of(), () -> {});
        remote = (broker, question) -> CompletableFuture.completedFuture(answer);
    }

    @Test
    void aFormerLeaderWritesNothing() {
        partitions.resigned(partitions.leader(TARGET.id(), 0));

        assertThat(send(false)).isCompletedWithValue(Written.failed("its leader has changed"));
    }

    @Test
    void aRefusedAppendIsAFailure() {
        CompletableFuture<Written> written = send(false);

        appends.get(0).onAppended(new AppendResult.Rejected(ErrorCode.NOT_ENOUGH_REPLICAS, "too few"));

        assertThat(written).isCompletedWithValue(Written.failed("NOT_ENOUGH_REPLICAS: too few"));
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_STORAGE_ERROR, 10, answered KAFKA_STORAGE_ERROR",
        "OFFSET_OUT_OF_RANGE, 4, answered OFFSET_OUT_OF_RANGE",
        "NONE, 5, has not committed them yet"
    })
    void recordsThatMayBeReadableLaterGetNoEmptyDeadLetters(ErrorCode error, long end, String problem) {
        sourceAnswers(error, 0, end);

        CompletableFuture<Written> written = send(true);

        assertThat(appends).isEmpty();
        assertThat(written.join().problem()).contains(problem);
    }

    @Test
    void onlyWhatAnotherNodeHasDeletedGoesWithoutACopy() {
        sourceAnswers(ErrorCode.OFFSET_OUT_OF_RANGE, 7, 10);

        CompletableFuture<Written> written = send(true);
        appends.get(0).onAppended(COMMITTED);

        assertThat(written).isCompletedWithValue(new Written(7, null));
    }

    @Test
    void onlyWhatThisNodeHasDeletedGoesWithoutACopy() {
        partitions.leads(new FakeLeader(SOURCE.topicId(), 0) {
            @Override
            public LogView view() {
                return stub(LogView.class, Map.of("logStartOffset", 7L));
            }
        });

        CompletableFuture<Written> written = send(true);
        appends.get(0).onAppended(COMMITTED);

        assertThat(written).isCompletedWithValue(new Written(7, null));
    }

    @Test
    void waitingWritesCountTowardTheLimitAndFailedReadsDoNot() {
        for (int i = 0; i < 32; i++) {
            assertThat(send(true).join().problem()).contains("could not be read");
            assertThat(send(false)).isNotDone();
        }

        assertThat(send(false)).isCompletedWithValue(Written.failed("its leader is busy"));
    }
}
