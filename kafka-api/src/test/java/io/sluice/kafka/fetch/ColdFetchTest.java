/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fetches of records that are not in the page cache, on a broker with one network thread. */
class ColdFetchTest extends FetchRig {
    private static final int FOR_EVER_MS = 600_000;

    private final List<CompletableFuture<Void>> disks = new ArrayList<>();

    @Override
    Broker newBroker() throws IOException {
        return new Broker(settings(), 1);
    }

    @BeforeEach
    void write() {
        IntStream.range(0, partitions.size()).forEach(i -> append(partitions.get(i), Batches.of("of " + i)));
    }

    @AfterEach
    void endReads() {
        disks.forEach(disk -> disk.complete(null));
    }

    @Test
    void anotherConnectionIsServedWhileAFetchWaitsForTheDisk() throws Exception {
        CompletableFuture<Void> disk = evict(0);
        int held = sendUntilRead(fromStart(0).setMaxWaitMs(FOR_EVER_MS), 0);

        assertThat(valuesForAnotherClient(1)).containsExactly("of 1");

        disk.complete(null);
        assertThat(receive(held)).extracting(FetchRig::values).containsExactly(List.of("of 0"));
    }

    @Test
    void aFetchWithoutAWaitTimeGetsItsRecords() throws Exception {
        CompletableFuture<Void> disk = evict(0);
        int held = sendUntilRead(fromStart(0).setMaxWaitMs(0), 0);
        valuesForAnotherClient(1);

        disk.complete(null);

        assertThat(receive(held)).extracting(FetchRig::values).containsExactly(List.of("of 0"));
    }

    @Test
    void recordsThatBecomeOldWhileAFetchWaitsForMoreAreSentAtItsEnd() throws Exception {
        evict(0).complete(null);

        FetchResponseData response = fetch(fromStart(0).setMinBytes(1 << 20).setMaxWaitMs(1), BY_ID);

        assertThat(all(response)).extracting(FetchRig::values).containsExactly(List.of("of 0"));
    }

    @Test
    void aSlowPartitionDoesNotHoldBackTheOthers() throws Exception {
        CompletableFuture<Void> unused = evict(0);
        evict(1).complete(null);

        FetchResponseData response = fetch(fromStart(0, 1).setMaxWaitMs(FOR_EVER_MS), BY_ID);

        assertThat(all(response)).extracting(FetchRig::values).containsExactly(List.of(), List.of("of 1"));
    }

    @Test
    void pollsShareOneLoadAndCountTheirBytesOnce() throws Exception {
        CompletableFuture<Void> unused = evict(0);
        int bytes = 0;

        for (int poll = 0; poll < 3; poll++) {
            bytes += all(fetch(fromStart(0, 1), BY_ID)).get(1).records().sizeInBytes();
        }

        await().untilAsserted(() -> assertThat(partitions.get(0).diskReads).hasValue(1));
        assertThat(partitions.get(1).sentBytes).hasValue(bytes).hasPositiveValue();
    }

    @Test
    void anErrorInASessionIsNotLostWhileAnotherPartitionIsLoaded() throws Exception {
        int session = fetch(request(BY_ID, 0, 0, new long[] {0, 1}, new long[] {1, 1}), BY_ID)
                .sessionId();
        CompletableFuture<Void> unused = evict(0);
        partitions.get(1).leaderEpoch = 2;
        FetchRequestData request = request(BY_ID, session, 1, new long[] {0, 0}, new long[] {1, 1});
        request.topics().get(0).partitions().get(1).setCurrentLeaderEpoch(1);

        FetchResponseData response = fetch(request.setMaxWaitMs(FOR_EVER_MS), BY_ID);

        assertThat(all(response))
                .extracting(partition -> ErrorCode.of(partition.errorCode()))
                .containsExactly(ErrorCode.FENCED_LEADER_EPOCH);
    }

    @Test
    void theNextRecordsAreLoadedBeforeTheClientAsksForThem() throws Exception {
        append(partitions.get(0), Batches.of("next"));
        partitions.get(0).evictedFrom = 1;
        CompletableFuture<Void> unused = evict(0);
        FetchRequestData request = fromStart(0);
        request.topics().get(0).partitions().get(0).setPartitionMaxBytes(1);

        FetchResponseData response = fetch(request, BY_ID);

        assertThat(all(response)).extracting(FetchRig::values).containsExactly(List.of("of 0"));
        await().untilAsserted(() -> assertThat(partitions.get(0).diskReads).hasValue(1));
    }

    @Test
    void aBrokenDiskIsAStorageError() throws Exception {
        evict(0).complete(null);
        partitions.get(0).unreadable = true;

        FetchResponseData response = fetch(fromStart(0).setMaxWaitMs(FOR_EVER_MS), BY_ID);

        assertThat(ErrorCode.of(all(response).get(0).errorCode())).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
    }

    private CompletableFuture<Void> evict(int partition) {
        CompletableFuture<Void> disk = partitions.get(partition).evict();
        disks.add(disk);
        return disk;
    }

    private FetchRequestData fromStart(int... indexes) {
        return request(
                BY_ID,
                0,
                -1,
                IntStream.of(indexes).mapToObj(index -> new long[] {index, 0}).toArray(long[][]::new));
    }

    private int sendUntilRead(FetchRequestData request, int partition) throws IOException {
        int correlationId = client.send(request, BY_ID);
        await().until(() -> partitions.get(partition).diskReads.get() == 1);
        return correlationId;
    }

    private List<PartitionData> receive(int correlationId) throws IOException {
        return all(client.receive(new FetchResponseData(), BY_ID, correlationId));
    }

    private List<String> valuesForAnotherClient(int partition) throws IOException {
        try (RawClient other = broker.client()) {
            return values(all(other.call(fromStart(partition), new FetchResponseData(), BY_ID))
                    .get(0));
        }
    }
}
