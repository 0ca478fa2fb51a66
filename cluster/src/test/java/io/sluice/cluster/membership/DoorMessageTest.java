/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DoorMessageTest {
    static Stream<DoorMessage> messages() {
        VoterView view = new VoterView("id", List.of(1, 2, 3), 7, true, false, true);
        return Stream.of(
                new DoorMessage.Knock(2, "b", 9, view, true),
                new DoorMessage.Opened(2, "b", 9, view, 77),
                new DoorMessage.Waits(2, "b", 9, 1, view));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void arrivesAsItWasSent(DoorMessage message) {
        assertThat(DoorMessage.decode(DoorMessage.manifest(message), DoorMessage.encode(message)))
                .isEqualTo(message);
    }

    @ParameterizedTest
    @MethodSource("messages")
    void withALowerBaselineOrNoneOnlyItsSenderIsRead(DoorMessage message) {
        byte[] lower = DoorMessage.encode(message);
        lower[lower.length - 1]--;

        assertThat(List.of(lower, Arrays.copyOf(lower, lower.length - Short.BYTES)))
                .map(bytes -> DoorMessage.decode(DoorMessage.manifest(message), bytes))
                .containsOnly(new ClusterDoor.Outdated(2, "b", 9, message instanceof DoorMessage.Opened));
    }
}
