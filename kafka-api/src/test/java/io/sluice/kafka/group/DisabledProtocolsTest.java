/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.RawClient;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DisabledProtocolsTest {
    private static final String PROTOCOLS = "group.coordinator.rebalance.protocols";
    private static final List<String> GROUPS = List.of("g");

    private static String answer(Map<String, String> settings, ApiMessage request) throws IOException {
        ApiMessageType type = ApiMessageType.fromApiKey(request.apiKey());
        try (Broker broker = new Broker(BrokerSettings.parse(settings));
                RawClient client = broker.client()) {
            broker.node.image.features.putAll(Map.of("group.version", (short) 1, "share.version", (short) 1));
            return client.call(request, type.newResponse(), type.highestSupportedVersion(false))
                    .toString();
        }
    }

    static Stream<ApiMessage> consumerRequests() {
        return Stream.of(
                new ConsumerGroupHeartbeatRequestData().setGroupId("g").setMemberId("m"),
                new ConsumerGroupDescribeRequestData().setGroupIds(GROUPS));
    }

    static Stream<ApiMessage> shareRequests() {
        return Stream.of(
                new ShareGroupHeartbeatRequestData().setGroupId("g").setMemberId("m"),
                new ShareGroupDescribeRequestData().setGroupIds(GROUPS),
                new ShareFetchRequestData().setGroupId("g").setMemberId("m"),
                new ShareAcknowledgeRequestData().setGroupId("g").setMemberId("m"),
                new DescribeShareGroupOffsetsRequestData()
                        .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup().setGroupId("g"))),
                new AlterShareGroupOffsetsRequestData().setGroupId("g"),
                new DeleteShareGroupOffsetsRequestData().setGroupId("g"));
    }

    static Stream<ApiMessage> streamsRequests() {
        return Stream.of(
                new StreamsGroupHeartbeatRequestData().setGroupId("g").setMemberId("m"),
                new StreamsGroupHeartbeatRequestData().setGroupId("g").setActiveTasks(List.of()),
                new StreamsGroupDescribeRequestData().setGroupIds(GROUPS));
    }

    @ParameterizedTest
    @MethodSource("streamsRequests")
    void theStreamsProtocolIsOffUnlessItIsListed(ApiMessage request) throws IOException {
        assertThat(answer(Map.of(PROTOCOLS, "classic,consumer"), request)).contains("errorCode=35", PROTOCOLS);
    }

    @ParameterizedTest
    @MethodSource("streamsRequests")
    void theStreamsProtocolIsOffWithoutItsFeature(ApiMessage request) throws IOException {
        assertThat(answer(Map.of(), request)).contains("errorCode=35", "streams.version is disabled");
    }

    @ParameterizedTest
    @MethodSource("consumerRequests")
    void theConsumerProtocolIsOffUnlessItIsListed(ApiMessage request) throws IOException {
        assertThat(answer(Map.of(PROTOCOLS, "classic"), request)).contains("errorCode=35", PROTOCOLS);
    }

    @ParameterizedTest
    @MethodSource("shareRequests")
    void shareGroupsCanBeTurnedOff(ApiMessage request) throws IOException {
        assertThat(answer(Map.of("group.share.enable", "false"), request)).contains("errorCode=35");
    }
}
