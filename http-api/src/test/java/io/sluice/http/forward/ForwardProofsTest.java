/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.HttpRequest;
import io.sluice.actors.replication.LinkKey;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.http.route.ProblemException;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForwardProofsTest {
    private static final HttpRequest REQUEST = HttpRequest.GET("/v1/topics/a?limit=1");
    private static final Session PEER = Session.anonymous(InetAddress.getLoopbackAddress(), "http");

    private final ForwardProofs one = node(1);
    private final ForwardProofs two = node(2);

    private static ForwardProofs node(int self) {
        return new ForwardProofs(self, () -> keys(self));
    }

    private static LinkKeys keys(int self) {
        return new LinkKeys() {
            @Override
            public Optional<LinkKey> toward(int broker) {
                return key(self, broker);
            }

            @Override
            public Optional<LinkKey> from(int broker) {
                return key(broker, self);
            }
        };
    }

    private static Optional<LinkKey> key(int from, int to) {
        return Math.max(from, to) > 3
                ? Optional.empty()
                : Optional.of(new LinkKey(Arrays.copyOf(new byte[] {(byte) from, (byte) to}, LinkKey.BYTES)));
    }

    private static void assertRefused(ForwardProofs receiver, String header, HttpRequest request) {
        assertThatThrownBy(() -> receiver.verify(header, request, PEER)).isInstanceOf(ProblemException.class);
    }

    @Test
    void aNodeThatOverlooksAGrantRefusesItsProof() {
        ForwardProofs sender = ForwardProofs.ofGrants(1, () -> keys(1));

        String proof = sender.sign(2, REQUEST, PEER).orElseThrow();

        assertRefused(two, proof, REQUEST);
        assertThat(ForwardProofs.ofGrants(2, () -> keys(2)).verify(proof, REQUEST, PEER))
                .isEqualTo(PEER);
    }

    @Test
    void aProofCarriesTheClientOnce() throws Exception {
        Session ann = new Session(
                new Identity(Principal.user("ann"), 7, true, 8, 9),
                InetAddress.getByAddress(new byte[] {10, 0, 0, 1}),
                "http");
        String proof = one.sign(2, REQUEST, ann).orElseThrow();

        assertThat(two.verify(proof, REQUEST, PEER)).isEqualTo(ann);

        assertRefused(two, proof, REQUEST);
        assertThat(two.verify(node(1).sign(2, REQUEST, ann).orElseThrow(), REQUEST, PEER))
                .as("after a restart of the sender")
                .isEqualTo(ann);
    }

    @Test
    void aProofFitsOneRequestSenderAndReceiver() {
        String proof = one.sign(2, REQUEST, null).orElseThrow();

        assertRefused(two, proof, HttpRequest.DELETE("/v1/topics/a?limit=1"));
        assertRefused(two, proof, HttpRequest.GET("/v1/topics/b?limit=1"));
        assertRefused(two, proof, HttpRequest.GET("/v1/topics/a?limit=2"));
        assertRefused(two, "3" + proof.substring(1), REQUEST);
        assertRefused(node(3), proof, REQUEST);
        assertThat(two.verify(proof, REQUEST, PEER).principal()).isEqualTo(Principal.node(1));
    }

    @Test
    void aHeaderWithoutAProofIsRefused() {
        assertThat(one.sign(4, REQUEST, null)).isEmpty();
        List.of("1", "4", "", "1.", "1.!", "9.AAAA", "9999999999")
                .forEach(header -> assertRefused(two, header, REQUEST));
    }

    @Test
    void theWindowAgreesWithASetOfAllNumbers() {
        Random random = new Random(1);
        ReplayWindow window = new ReplayWindow();
        Set<Long> seen = new HashSet<>();
        long highest = 0;
        for (int i = 0; i < 2_000; i++) {
            long sequence =
                    Math.max(1, highest + random.nextInt(-12, 6) * (ReplayWindow.SIZE / 4L) + random.nextInt(2));

            assertThat(window.accept(sequence))
                    .as("%d after %d", sequence, highest)
                    .isEqualTo(seen.add(sequence) && sequence > highest - ReplayWindow.SIZE);

            highest = Math.max(highest, sequence);
        }
    }
}
