/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.RawClient;
import io.sluice.settings.BrokerSettings;
import java.util.Map;
import org.apache.kafka.common.message.FetchResponseData;
import org.junit.jupiter.api.Test;

class WaitingFetchesTest extends FetchRig {
    @Override
    BrokerSettings settings() {
        return BrokerSettings.parse(Map.of("sluice.waiting.fetches.max", "1"));
    }

    @Test
    void aFetchBeyondTheLimitIsAnsweredAtOnceAndTheFirstStillWaits() throws Exception {
        var request = request(BY_NAME, 0, -1, new long[] {0, 0}).setMaxWaitMs(600_000);
        try (RawClient first = broker.client()) {
            int id = first.send(request, BY_NAME);
            await().until(() -> broker.metric("sluice.kafka.fetch.waiting") == 1);

            var beyond = all(fetch(request, BY_NAME)).get(0);

            assertThat(beyond.errorCode()).isZero();
            append(partitions.get(0), Batches.of("a"));
            var waited = first.receive(new FetchResponseData(), BY_NAME, id);
            assertThat(values(all(waited).get(0))).containsExactly("a");
            await().until(() -> broker.metric("sluice.kafka.fetch.waiting") == 0);
        }
    }
}
