/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeedsTest {
    private final Seeds seeds = new Seeds(address("self"));

    @Test
    void eachSeedIsNamedWithItsAddressAndItsFailure() throws IOException {
        // Given
        InetAddress named = InetAddress.getByAddress("name", new byte[] {127, 0, 0, 1});
        List.of("self", "a", "b", "c").forEach(host -> seeds.add(address(host)));
        seeds.answered(address("d"), "waits too", 0);
        assertThat(seeds.startProbes(0)).containsExactly(address("a"), address("b"), address("c"));

        // When
        try (ServerSocket silent = new ServerSocket(0, 1, named)) {
            seeds.probed(address("a"), SeedProbe.of(InetSocketAddress.createUnresolved("a", 1)), 0);
            seeds.probed(
                    address("b"),
                    SeedProbe.of(
                            new InetSocketAddress(named, ReservedPorts.next(1).get(0))),
                    0);
            seeds.probed(address("c"), SeedProbe.of(new InetSocketAddress(named, silent.getLocalPort())), 0);
        }

        // Then
        assertThat(seeds.describe())
                .startsWith("a:1 has a name that does not resolve; b:1 (127.0.0.1) can't be reached (")
                .contains("; c:1 (127.0.0.1) accepts connections but does not answer")
                .endsWith("; d:1 waits too");
        assertThat(seeds.areAccountedFor()).as("c may be a member").isFalse();
    }

    @Test
    void aSeedThatFallsSilentIsProbedOnceAtATime() {
        seeds.answered(address("a"), "waits too", 0);

        assertThat(seeds.startProbes(10_000)).containsExactly(address("a"));
        assertThat(seeds.startProbes(20_000)).isEmpty();
    }

    private static Address address(String host) {
        return new Address("akka", "sluice", host, 1);
    }
}
