/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.ErrorCode;
import java.util.List;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fake node has no group coordinators, so the handler of OffsetFetch throws. */
class FailedHandlerTest {
    @Test
    void aVersionWithAnErrorCodeReportsTheFailure() throws Exception {
        try (Broker broker = new Broker();
                RawClient client = broker.client()) {
            var response = client.call(request(7), new OffsetFetchResponseData(), (short) 7);

            assertThat(response.errorCode()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR.code());
        }
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, 8})
    void aVersionWithoutAnErrorCodeGetsNoEmptySuccess(short version) throws Exception {
        try (Broker broker = new Broker();
                RawClient client = broker.client()) {
            client.send(request(version), version);

            assertThat(client.isClosedByBroker()).isTrue();
            assertThat(broker.metric("sluice.kafka.requests.failed")).isOne();
        }
    }

    private static OffsetFetchRequestData request(int version) {
        return version < 8
                ? new OffsetFetchRequestData().setGroupId("g")
                : new OffsetFetchRequestData().setGroups(List.of(new OffsetFetchRequestGroup().setGroupId("g")));
    }
}
