/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.state.InFlight;
import io.sluice.mqtt.state.OffsetRanges;
import io.sluice.mqtt.state.Receipts;
import io.sluice.mqtt.state.Resumption;
import io.sluice.mqtt.state.SessionState;
import io.sluice.mqtt.state.Subscription;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SessionMessagesTest {
    private static final PartitionId PARTITION = new PartitionId(new UUID(1, 2), 3);
    private static final Owner OWNER = new Owner(new Owner.NodeProcess(2, -77), 9);
    private static final SessionState STATE = new SessionState(
            List.of(
                    new Subscription(null, new TopicFilter("a/+"), 2, true, false, 7, Map.of(PARTITION, 12L), "a/ü"),
                    new Subscription("workers", new TopicFilter("#"), 1, false, true, 0, Map.of(), null)),
            Map.of(PARTITION, 10L),
            List.of(new InFlight(65_535, 2, true, PARTITION, 8, null), new InFlight(1, 1, false, PARTITION, 9, "a/b")),
            new Receipts(
                    packetIds(1, 2, 3, 40_000, 65_535),
                    List.of(new Receipts.Attempt(50_000, new UUID(4, 5), 6, 7)),
                    new UUID(8, 9),
                    11));

    private static BitSet packetIds(int... ids) {
        BitSet set = new BitSet();
        Arrays.stream(ids).forEach(set::set);
        return BitSet.valueOf(set.toLongArray());
    }

    static Stream<SessionRequest> requests() {
        Client client = new Client(new Session(Principal.user("truck"), InetAddress.getLoopbackAddress(), "mqtts"), 5);
        MessageProperties properties = new MessageProperties(
                1,
                4_294_967_295L,
                "text/plain",
                "reply",
                new byte[] {1},
                List.of(new MessageProperties.UserProperty("a", "b")));
        Will will = new Will(new Message("a/b", new byte[] {2, 3}, 2, true, "c", properties), 30);
        return Stream.of(
                new SessionRequest.Connect("c", OWNER, client, true, 60, will),
                new SessionRequest.Connect("c", OWNER, client, false, 0, null),
                new SessionRequest.Confirm("c", OWNER),
                new SessionRequest.Save("c", OWNER, 4, STATE),
                new SessionRequest.Disconnect("c", OWNER, STATE, 5, true),
                new SessionRequest.Disconnect("c", OWNER, null, 0, false),
                new SessionRequest.Remove("c"),
                new SessionRequest.Describe(1, "p", "s", "q", 10),
                new SessionRequest.StoredFilters("c"),
                new SessionRequest.LiveFilters(2, "c"),
                new SessionRequest.Evict(OWNER, Reason.SESSION_TAKEN_OVER));
    }

    static Stream<SessionResponse> responses() {
        ClientSummary client = new ClientSummary("c", "User:truck", 2, "127.0.0.1", "mqtt", 4, 5, 6, 7, true, false);
        return Stream.of(
                SessionResponse.Done.INSTANCE,
                new SessionResponse.Accepted(true, new Resumption(STATE, Map.of(PARTITION, new OffsetRanges(new long[] {
                    10, 11, 90, 99
                })))),
                new SessionResponse.Described(new Clients.Page(List.of(client), 8, 3, true)),
                new SessionResponse.Listed(new Clients.Filters(List.of("a/#"), 2)),
                new SessionResponse.Refused(new Reason(Reason.NOT_AUTHORIZED, "No.")),
                new SessionResponse.Failed(ErrorCode.NOT_COORDINATOR));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aRequestArrivesWhole(SessionRequest request) {
        SessionRequest read = ByteReader.readAll(SessionMessages.encode(request), SessionMessages::readRequest);

        assertThat(read).usingRecursiveComparison().isEqualTo(request);
    }

    @ParameterizedTest
    @MethodSource("responses")
    void aResponseArrivesWhole(SessionResponse response) {
        SessionResponse read = ByteReader.readAll(SessionMessages.encode(response), SessionMessages::readResponse);

        assertThat(read).usingRecursiveComparison().isEqualTo(response);
    }
}
