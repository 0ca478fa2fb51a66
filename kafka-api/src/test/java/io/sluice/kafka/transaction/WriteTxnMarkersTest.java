/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.ErrorCode;
import java.util.List;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteTxnMarkersTest {
    @ParameterizedTest
    @CsvSource({
        "__transaction_state, 7, 0, INVALID_TOPIC_EXCEPTION",
        "orders, -1, 0, INVALID_REQUEST",
        "orders, 7, -1, INVALID_REQUEST"
    })
    void aMarkerNeedsAProducerAndATopicOfClients(String topic, long producerId, short epoch, ErrorCode error)
            throws Exception {
        try (Broker broker = new Broker();
                RawClient client = broker.client()) {
            broker.topic(topic, 1);
            var marker = new WritableTxnMarker().setProducerId(producerId).setProducerEpoch(epoch);
            marker.topics().add(new WritableTxnMarkerTopic().setName(topic).setPartitionIndexes(List.of(0)));
            var request = new WriteTxnMarkersRequestData().setMarkers(List.of(marker));

            var response = client.call(request, new WriteTxnMarkersResponseData(), (short) 1);

            var result = response.markers().get(0).topics().get(0).partitions().get(0);
            assertThat(result.errorCode()).isEqualTo(error.code());
        }
    }
}
