/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.FakePartition;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fetches of records that have to be downloaded first. */
class TieredFetchTest extends FetchRig {
    private static final int FOR_EVER_MS = 600_000;

    @BeforeEach
    void evictTheFirstRecords() {
        for (FakePartition partition : partitions) {
            append(partition, Batches.of("old"));
            partition.localStart = 1;
        }
    }

    private FetchRequestData fromStart(int... indexes) {
        return request(
                BY_ID,
                0,
                -1,
                IntStream.of(indexes).mapToObj(index -> new long[] {index, 0}).toArray(long[][]::new));
    }

    private Future<FetchResponseData> fetchLater(FetchRequestData request) {
        FutureTask<FetchResponseData> response =
                new FutureTask<>(() -> fetch(request.setMaxWaitMs(FOR_EVER_MS), BY_ID));
        new Thread(response).start();
        return response;
    }

    @Test
    void theFirstDownloadThatEndsAnswersTheFetch() throws Exception {
        Future<FetchResponseData> response = fetchLater(fromStart(0, 1));
        await().until(() -> partitions.get(1).download.getNumberOfDependents() == 1);

        partitions.get(1).download.complete(null);

        assertThat(all(response.get())).extracting(FetchRig::values).containsExactly(List.of(), List.of("old"));
        assertThat(all(response.get())).allMatch(partition -> partition.errorCode() == 0);
    }

    @Test
    void liveRecordsDoNotWaitForADownload() throws Exception {
        Future<FetchResponseData> response = fetchLater(request(BY_ID, 0, -1, new long[] {0, 0}, new long[] {1, 1}));
        await().until(() -> partitions.get(0).download.getNumberOfDependents() == 1);

        append(partitions.get(1), Batches.of("new"));

        assertThat(all(response.get())).extracting(FetchRig::values).containsExactly(List.of(), List.of("new"));
    }

    @Test
    void pollsDuringAnOutageNeitherSpinNorLeaveCallbacks() throws Exception {
        FakePartition partition = partitions.get(0);
        int session = fetch(fromStart(0).setSessionEpoch(0), BY_ID).sessionId();

        for (int epoch = 1; epoch <= 5; epoch++) {
            assertThat(all(fetch(request(BY_ID, session, epoch).setMaxWaitMs(20), BY_ID)))
                    .isEmpty();
        }

        assertThat(partition.tieredReads)
                .as("one look at the start of a wait, and one at its end")
                .hasValue(11);
        assertThat(partition.download.getNumberOfDependents()).isZero();
        partition.download.complete(null);
        assertThat(values(all(fetch(request(BY_ID, session, 6), BY_ID)).get(0))).containsExactly("old");
    }

    @Test
    void downloadsStartOnlyForPartitionsThatFitIntoTheResponse() throws Exception {
        append(partitions.get(3), Batches.of("new"));
        FetchRequestData request =
                request(BY_ID, 0, -1, new long[] {0, 0}, new long[] {1, 0}, new long[] {2, 0}, new long[] {3, 1});

        FetchResponseData response = fetch(request.setMaxBytes(2 << 20), BY_ID);

        assertThat(partitions)
                .extracting(partition -> partition.tieredReads.get())
                .containsExactly(1, 1, 0, 0);
        assertThat(values(all(response).get(3))).containsExactly("new");
    }

    @Test
    void damageIsAStorageError() throws Exception {
        partitions.get(1).damaged = true;
        partitions.get(1).download.complete(null);

        FetchResponseData response = fetch(fromStart(0, 1).setMaxWaitMs(FOR_EVER_MS), BY_ID);

        assertThat(all(response))
                .extracting(partition -> ErrorCode.of(partition.errorCode()))
                .containsExactly(ErrorCode.NONE, ErrorCode.KAFKA_STORAGE_ERROR);
    }
}
