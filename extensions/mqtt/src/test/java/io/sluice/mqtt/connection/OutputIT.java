/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.Publish.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.mqtt.service.MqttService;
import io.sluice.node.Service;
import io.sluice.node.SluiceNode;
import io.sluice.node.TopicValidation;
import io.sluice.node.net.Transport;
import io.sluice.queues.share.ShareGroups;
import io.sluice.security.audit.RefusalLog;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import io.sluice.testing.LogLines;
import io.sluice.testing.Patience;
import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.PacketType;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Subscribe;
import io.sluice.testing.mqtt.Version;
import io.sluice.testing.node.Nodes;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The memory that connections hold. The port is the test's own, so that its sockets are small and it sees their channels. */
@Tag("slow")
class OutputIT {
    private static final int SOCKET_BYTES = 4_096;
    private static final byte[] LARGE = new byte[500_000];
    private static final MeterRegistry METERS = new SimpleMeterRegistry();

    private static SluiceNode node;
    private static Connections connections;
    private static EventLoopGroup loop;
    private static InetSocketAddress port;
    private static volatile WeakReference<Channel> latest;

    private static volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    private final List<RawMqtt> opened = new ArrayList<>();

    /** Holds all writes until the gate opens. */
    private static final class SlowWrites implements Service.Instance {
        @Override
        public List<?> parts() {
            TopicValidation validation =
                    topic -> Optional.of(batches -> gate.thenApply(open -> batches.check(record -> null)));
            return List.of(validation);
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) {
        Map<String, String> settings = Map.of(
                "sluice.mqtt.sessions.topic.num.partitions", "1", "sluice.mqtt.publish.waiting.max.bytes", "4000000");
        node = Nodes.start(Nodes.options(data, settings)
                .withServices(List.of(ShareGroups.SERVICE, MqttService.SERVICE, (opened, context) -> new SlowWrites()))
                .withMetrics(METERS));
        ((Logger) LoggerFactory.getLogger(Connections.class)).setLevel(Level.INFO);
        connections = node.service(Connections.class);
        Transport transport = Transport.best();
        loop = new MultiThreadIoEventLoopGroup(1, transport.handlers());
        port = (InetSocketAddress) new ServerBootstrap()
                .group(loop)
                .channel(transport.serverChannel())
                .childOption(ChannelOption.SO_SNDBUF, SOCKET_BYTES)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted(channel);
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel()
                .localAddress();
    }

    private static void accepted(Channel channel) {
        latest = new WeakReference<>(channel);
        Peer peer =
                new Peer("mqtt", (InetSocketAddress) channel.remoteAddress(), false, false, false, Optional.empty());
        channel.pipeline().addLast(new MqttDecoder(1 << 20), MqttEncoder.INSTANCE, connections.open(channel, peer));
    }

    @AfterEach
    void disconnect() {
        opened.forEach(RawMqtt::close);
        await("all memory is given back")
                .until(() -> connections.metrics.outputBytes.get() + connections.metrics.heldBytes.get() == 0);
    }

    @AfterAll
    static void stop() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        Nodes.stop(List.of(node));
    }

    @Test
    void atTheLimitMessagesWaitUntilAClientThatDoesNotReadIsDisconnected() throws IOException {
        // Given a full socket, and others that hold the rest of the memory
        AtomicLong memory = connections.metrics.outputBytes;
        RawMqtt stalled = connect(client("stalled")).subscribe("first", 0);
        RawMqtt reader = connect(client("reader")).subscribe("second", 1);
        RawMqtt office = connect(client("office"));
        FunctionCounter reached = METERS.get("sluice.mqtt.limit.reached")
                .tag("limit", "output_memory")
                .functionCounter();
        office.publish(message("first", LARGE).qos(1));
        await().until(() -> memory.get() > LARGE.length);
        long others = connections.node.subscriptions().memory().limit(ReaderMemory.Share.PACKETS) - LARGE.length;

        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            // When
            memory.addAndGet(others);
            office.publish(message("second", LARGE).qos(1));

            // Then
            assertThat(reader.receive().topic()).isEqualTo("second");
            await().untilAsserted(() -> assertThat(log.containing("0x97"))
                    .singleElement()
                    .asString()
                    .contains("stalled"));
            assertThat(reached.count()).isPositive();
            assertThat(stalled.untilClosed()).isEmpty();
        } finally {
            memory.addAndGet(-others);
        }
    }

    @Test
    void atTheLimitOfHeldMessagesAClientWithAFullWindowHoldsNoneAndMissesNone() throws IOException {
        // Given others that hold all the memory
        AtomicLong held = connections.metrics.heldBytes;
        long others = 1L << 30;
        RawMqtt slow =
                connect(client("window").with(Property.RECEIVE_MAXIMUM, 1)).subscribe("jobs/#", 1);
        RawMqtt office = connect(client("office"));
        held.addAndGet(others);

        try {
            // When
            for (int i = 0; i < 5; i++) {
                office.publish(message("jobs/" + i, new byte[10_000]).qos(1));
            }

            // Then
            for (int i = 0; i < 5; i++) {
                Packet next = slow.expect(PacketType.PUBLISH);
                slow.ping();
                assertThat(next.topic()).isEqualTo("jobs/" + i);
                assertThat(held).hasValue(others);
                slow.acknowledge(next);
            }
        } finally {
            held.addAndGet(-others);
        }
    }

    @Test
    void aClientThatLeavesLargeAnswersUnreadIsNotRead() throws IOException {
        // Given
        RawMqtt client = connect(client("greedy"));
        Channel channel = latest.get();
        Subscribe many = Subscribe.filter("a", 0);
        for (int i = 0; i < 200_000; i++) {
            many.and("a", 0);
        }

        // When
        client.send(many.encode(Version.V5, 1));

        // Then
        await().until(() -> !channel.isWritable());
        await().until(() ->
                !channel.eventLoop().submit(channel.config()::isAutoRead).get());
        client.expect(PacketType.SUBACK);
        client.ping();
    }

    @Test
    void aLongPauseDoesNotKeepAClosedConnectionInMemory() throws IOException {
        // Given a subscriber that must pause for days
        var slow = new QuotaChange(new QuotaEntity(null, "slow", null), "consumer_byte_rate", 1);
        Patience.resultOf(node.controller().alterQuotas(List.of(slow), (int) Patience.WITHIN.toMillis()));
        RawMqtt client = connect(client("slow")).subscribe("map", 0);
        WeakReference<Channel> channel = latest;
        connect(client("office")).publish(message("map", LARGE).qos(1));
        client.receive();

        // When
        client.disconnect();

        // Then
        await().until(() -> {
            System.gc();
            return channel.get() == null;
        });
    }

    @Test
    void oneReadOfOneClientDoesNotUseUpTheMemoryOfAllPublishers() throws IOException {
        // Given one read of packets that stand for 6 MB of records
        RawMqtt client = connect(client("burst"))
                .publish(message("x".repeat(60_000), "").qos(1).with(Property.TOPIC_ALIAS, 1));
        Bytes burst = new Bytes();
        for (int i = 0; i < 100; i++) {
            burst.raw(message("", "").with(Property.TOPIC_ALIAS, 1).encode(Version.V5, 0));
        }

        // When they are read before the first is stored
        gate = new CompletableFuture<>();
        try {
            client.send(burst.raw(new Bytes().packet(PacketType.PINGREQ)).toArray())
                    .expect(PacketType.PINGRESP);
        } finally {
            gate.complete(null);
        }

        // Then
        client.publish("last", "", 1);
        assertThat(METERS.get("sluice.mqtt.publish.over.limit")
                        .functionCounter()
                        .count())
                .isZero();
    }

    private RawMqtt connect(Connect connect) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(SOCKET_BYTES);
        socket.connect(port);
        RawMqtt client = new RawMqtt(socket, Version.V5);
        opened.add(client);
        return client.connect(connect);
    }
}
