/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionRequest.Add;
import io.sluice.actors.transaction.TransactionRequest.Describe;
import io.sluice.actors.transaction.TransactionRequest.End;
import io.sluice.actors.transaction.TransactionRequest.Init;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.actors.transaction.TransactionResponse.Added;
import io.sluice.actors.transaction.TransactionResponse.Described;
import io.sluice.actors.transaction.TransactionResponse.Producer;
import io.sluice.actors.transaction.TransactionState;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.MetadataFormatException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TransactionMessagesTest {
    private static final TopicPartition FIRST = new TopicPartition(new UUID(1, 2), "a", 3);
    private static final String FIRST_TOPIC = "0000000000000001" + "0000000000000002" + "0000000161";
    private static final List<TopicPartition> PARTITIONS =
            List.of(FIRST, new TopicPartition(FIRST.topicId(), "a", 0), new TopicPartition(new UUID(4, 5), "b", 0));
    private static final Map<TransactionRequest<?>, TransactionResponse> ALL = Map.of(
            new Init("ïd", 1, 2, (short) 3), new Producer(ErrorCode.NONE, 4, (short) 5),
            new Add("id", 1, (short) 2, PARTITIONS, true), new Added(ErrorCode.NONE, 3, 4, true, Set.of(FIRST)),
            new End("id", 1, (short) 2, true, false), new Producer(ErrorCode.NONE, 1, (short) 3),
            new Describe("id"),
                    new Described(ErrorCode.NONE, TransactionState.ONGOING, 1, (short) 2, 3, 4, PARTITIONS));

    @Test
    void everyRequestAndResponseArrivesUnchanged() {
        assertThat(TransactionRequest.class.getPermittedSubclasses()).hasSize(ALL.size());
        ALL.forEach((request, success) -> {
            assertThat(TransactionMessages.decode(TransactionMessages.encode(request)))
                    .isEqualTo(request);
            for (TransactionResponse response : List.of(success, request.failed(ErrorCode.PRODUCER_FENCED))) {
                assertThat(TransactionMessages.decodeResponse(request, TransactionMessages.encodeResponse(response)))
                        .isEqualTo(response);
            }
        });
    }

    @Test
    void truncatedAndNewerRequestsAreRefused() {
        for (TransactionRequest<?> request : ALL.keySet()) {
            byte[] bytes = TransactionMessages.encode(request);
            for (int length = 0; length < bytes.length; length++) {
                byte[] truncated = Arrays.copyOf(bytes, length);
                assertThatThrownBy(() -> TransactionMessages.decode(truncated))
                        .isInstanceOf(MetadataFormatException.class);
            }
            bytes[0] = 1;
            assertThatThrownBy(() -> TransactionMessages.decode(bytes)).hasMessage("unknown request version 1");
        }
    }

    @Test
    void anAdditionHasTheDocumentedBytes() {
        byte[] bytes = TransactionMessages.encode(new Add("x", 7, (short) 8, List.of(FIRST), false));

        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo("00" + "0000000178" + "02" + "0000000000000007" + "0008" + "00000001" + FIRST_TOPIC
                        + "00000001" + "00000003" + "00");
    }

    @Test
    void aMarkerHasTheDocumentedBytes() {
        MarkerService service = new MarkerService(null);
        TransactionMarker marker = new TransactionMarker(FIRST, 4, 5, (short) 6, true, (short) 2, 8, 9);

        byte[] bytes = service.encode(marker);

        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo("00" + FIRST_TOPIC + "00000003" + "00000004" + "0000000000000005" + "0006" + "01" + "0002"
                        + "00000008" + "0000000000000009");
        assertThat(service.decode(bytes)).isEqualTo(marker);
    }
}
