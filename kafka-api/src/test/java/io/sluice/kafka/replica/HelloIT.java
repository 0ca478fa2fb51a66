/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sluice.actors.replication.LinkKey;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.kafka.link.Hello;
import io.sluice.kafka.link.HelloReceiver;
import io.sluice.kafka.link.HelloSender;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.link.LinkTraffic;
import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.kafka.testing.RawClient;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Only a node that has proven itself can use the APIs between nodes. */
class HelloIT {
    private static final LinkRequest FROM_TWO = from(2);
    private final AtomicInteger fetches = new AtomicInteger();
    private Broker broker;
    private RawClient client;

    @BeforeEach
    void start() throws Exception {
        broker = new Broker();
        broker.node.linkKeys = FakeKeys.SHARED;
        broker.node.replicas = (from, key, fetch, reply) -> {
            fetches.incrementAndGet();
            return false;
        };
        client = broker.client();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        broker.close();
    }

    @Test
    void aProvenNodeIsServed() throws Exception {
        FakeKeys.prove(client, FROM_TWO);

        send(fetch(FROM_TWO));

        assertThat(client.receiveBytes().getShort(Integer.BYTES)).isZero();
        assertThat(fetches).hasValue(1);
    }

    @Test
    void aFetchWithoutHelloReachesNoReplica() throws Exception {
        send(fetch(FROM_TWO));

        assertRefused();
        assertThat(broker.metric("sluice.replica.served.refused")).isOne();
    }

    @Test
    void aReadWithoutHelloIsRefused() throws Exception {
        send(new LogReadRequest(FROM_TWO, List.of(), List.of()));

        assertRefused();
    }

    @Test
    void anAppendWithoutHelloIsRefused() throws Exception {

        send(new AppendRequest(FROM_TWO, List.of()));

        assertRefused();
    }

    @Test
    void aCallWithoutHelloIsRefused() throws Exception {

        send(new CallRequest(FROM_TWO, List.of(new CallRequest.Entry(1, "marker", new byte[0]))));

        assertRefused();
        assertThat(broker.node.calls).isEmpty();
    }

    @Test
    void halfAHelloProvesNothing() throws Exception {
        FakeKeys.exchange(client, new HelloSender(FROM_TWO, FakeKeys.KEY));

        send(fetch(FROM_TWO));

        assertRefused();
    }

    @Test
    void aWrongKeyIsRefused() throws Exception {
        HelloSender hello = new HelloSender(FROM_TWO, new LinkKey(Hello.nonce()));
        FakeKeys.exchange(client, hello);

        send(hello);

        assertRefused();
    }

    @Test
    void aNodeCannotFetchInTheNameOfAnother() throws Exception {
        FakeKeys.prove(client, FROM_TWO);

        send(fetch(from(3)));

        assertRefused();
    }

    @Test
    void aProofIsValidForOneConnection() {
        byte[] nonce = Hello.nonce();
        HelloReceiver first = new HelloReceiver();
        HelloReceiver second = new HelloReceiver();
        byte[] challenge = first.answer(FROM_TWO, nonce, FakeKeys.SHARED).orElseThrow();
        second.answer(FROM_TWO, nonce, FakeKeys.SHARED);

        byte[] proof = FakeKeys.KEY.sign(Hello.SENDER, Hello.transcript(FROM_TWO, nonce, challenge));

        assertThat(second.answer(FROM_TWO, proof, FakeKeys.SHARED)).isEmpty();
        assertThat(first.answer(FROM_TWO, proof, FakeKeys.SHARED)).isPresent();
    }

    @Test
    void aConnectionHasOneAttempt() {
        byte[] nonce = Hello.nonce();
        HelloReceiver receiver = new HelloReceiver();
        byte[] challenge = receiver.answer(FROM_TWO, nonce, FakeKeys.SHARED).orElseThrow();
        byte[] proof = FakeKeys.KEY.sign(Hello.SENDER, Hello.transcript(FROM_TWO, nonce, challenge));
        assertThat(receiver.answer(FROM_TWO, nonce, FakeKeys.SHARED)).isEmpty();

        assertThat(receiver.answer(FROM_TWO, proof, FakeKeys.SHARED)).isEmpty();
    }

    @Test
    void aServerThatEchoesTheProofIsNotTrusted() {
        HelloSender hello = new HelloSender(FROM_TWO, FakeKeys.KEY);
        hello.answered(Hello.nonce());
        byte[] proof = Hello.readToken(bytes(hello).skipBytes(FROM_TWO.sizeInBytes()));

        assertThatThrownBy(() -> hello.answered(proof)).hasMessageContaining("could not prove");
    }

    private void assertRefused() throws IOException {
        assertThat(client.isClosedByBroker()).isTrue();
        assertThat(fetches).hasValue(0);
    }

    private void send(LinkTraffic.Request request) throws IOException {
        client.sendBytes(bytes(request).nioBuffer());
    }

    private static ByteBuf bytes(LinkTraffic.Request request) {
        ByteBuf out = Unpooled.buffer(request.sizeInBytes());
        request.write(out, 1);
        return out;
    }

    private static LinkRequest from(int node) {
        return new LinkRequest("", node, FakeNode.ID, 0, 1 << 20);
    }

    private static ReplicaFetchRequest fetch(LinkRequest head) {
        var entry = new ReplicaFetchRequest.Entry(
                new ReplicaKey(new UUID(1, 2), 0), new ReplicaMessage.Fetch(5, 1, 1, -1, 0, 5, true, false, 0));
        return new ReplicaFetchRequest(head, 1 << 20, List.of(entry), List.of());
    }
}
