/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.client.Replies;
import io.sluice.mqtt.deliver.Outgoing;
import io.sluice.mqtt.message.Reason;
import io.sluice.security.quota.QuotaType;
import java.util.List;

/** Writes the packets of one connection, within the room of its socket, the node's memory and the client's quota. */
final class Output implements Replies {
    /** Then a client that sends requests and reads no answers is not read either. */
    private static final int UNREAD_ANSWERS_MAX = 1_000;

    /** An answer with many reason codes counts as several, or a client could leave hundreds of megabytes unread. */
    private static final int CODES_PER_ANSWER = 100;

    /** How long a full socket may hold memory while the node has none left. */
    private static final int STALLED_TICKS_MAX = 5;

    private static final WriteBufferWaterMark SMALL_BUFFER =
            new WriteBufferWaterMark(ReaderMemory.SMALL_BYTES / 2, ReaderMemory.SMALL_BYTES);

    private final Connection connection;
    private final Channel channel;
    private final Terms terms;
    private final Packets packets;
    private boolean accepted;
    private boolean closed;
    private boolean throttled;
    private boolean waitsForMemory;
    private int unreadAnswers;
    private int stalledTicks;

    /** Of the node's output memory, while the socket is full. */
    private long charged;

    Output(Connection connection, Channel channel, Terms terms) {
        this.connection = connection;
        this.channel = channel;
        this.terms = terms;
        this.packets = new Packets(terms);
        // Netty's default would let each stalled client keep 64 KiB outside the budget.
        channel.config().setWriteBufferWaterMark(SMALL_BUFFER);
    }

    boolean isAccepted() {
        return accepted;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isIgnored() {
        return unreadAnswers > UNREAD_ANSWERS_MAX;
    }

    @Override
    public void connAck(boolean sessionPresent) {
        answer(packets.connAck(sessionPresent, connection.node.limits));
        accepted = true;
        connection.onAccepted();
    }

    @Override
    public void pubAck(int packetId, Reason reason) {
        answer(packets.ack(MqttMessageType.PUBACK, packetId, reason));
    }

    @Override
    public void pubRec(int packetId, Reason reason) {
        answer(packets.ack(MqttMessageType.PUBREC, packetId, reason));
    }

    @Override
    public void pubRel(int packetId, Reason reason) {
        answer(packets.ack(MqttMessageType.PUBREL, packetId, reason));
    }

    @Override
    public void pubComp(int packetId, Reason reason) {
        answer(packets.ack(MqttMessageType.PUBCOMP, packetId, reason));
    }

    @Override
    public void subAck(int packetId, List<Integer> codes) {
        answer(packets.subAck(packetId, codes), 1 + codes.size() / CODES_PER_ANSWER);
    }

    @Override
    public void unsubAck(int packetId, List<Integer> codes) {
        answer(packets.unsubAck(packetId, codes), 1 + codes.size() / CODES_PER_ANSWER);
    }

    void answer(MqttMessage packet) {
        answer(packet, 1);
    }

    private void answer(MqttMessage packet, int weight) {
        write(packet);
        if (!channel.isWritable()) {
            unreadAnswers += weight;
            connection.updateReading();
        }
    }

    private void write(MqttMessage packet) {
        if (!closed) {
            var unused = channel.writeAndFlush(packet, channel.voidPromise());
        }
    }

    @Override
    public boolean fits(Outgoing packet) {
        return packets.sizeOf(packet, 0) <= terms.packetMax();
    }

    @Override
    public boolean takes(long size) {
        if (closed || throttled || waitsForMemory || !channel.isWritable()) {
            return false;
        }
        MqttMetrics metrics = connection.node.metrics;
        if (size >= channel.bytesBeforeUnwritable() && !connection.loop.hasMemory()) {
            metrics.reached(MqttMetrics.Limit.OUTPUT_MEMORY);
            waitsForMemory = true;
            connection.loop.awaitMemory(connection);
            return false;
        }
        return true;
    }

    @Override
    public boolean publish(Outgoing packet) {
        long size = packets.sizeOf(packet, 0);
        if (!takes(size)) {
            return false;
        }
        MqttMetrics metrics = connection.node.metrics;
        int pauseMs = Math.max(writeTimed(packet), connection.charge(QuotaType.FETCH, size));
        metrics.delivered.increment();
        if (channel.isActive() && !channel.isWritable()) {
            charged += size;
            metrics.outputBytes.addAndGet(size);
        }
        if (pauseMs > 0) {
            throttled = true;
            connection.afterPause(pauseMs, () -> {
                throttled = false;
                connection.sendMore();
            });
        }
        return true;
    }

    /** Returns the pause that {@code request_percentage} demands. */
    private int writeTimed(Outgoing packet) {
        boolean timed = connection.beginWork();
        int pauseMs;
        try {
            write(packets.publish(packet, connection.loop.parts.clock()));
        } finally {
            pauseMs = timed ? connection.endWork() : 0;
        }
        return pauseMs;
    }

    void onMemoryFreed() {
        waitsForMemory = false;
    }

    /** The socket has room again, or is closed. */
    void onDrained() {
        unreadAnswers = 0;
        stalledTicks = 0;
        if (charged > 0) {
            connection.node.metrics.outputBytes.addAndGet(-charged);
            charged = 0;
            connection.loop.parts.thread().execute(connection.loop::memoryFreed);
        }
    }

    /** Called at each tick. Whether the client holds memory that others need. */
    boolean hasStalled() {
        return charged > 0 && ++stalledTicks > STALLED_TICKS_MAX && !connection.loop.hasMemory();
    }

    @Override
    public void setBusy(boolean busy) {
        connection.setBusy(busy);
    }

    @Override
    public void close(Reason reason) {
        if (closed) {
            return;
        }
        connection.node.report(connection.peer, terms.clientId(), reason);
        MqttMessage last = accepted ? packets.disconnect(reason) : packets.refusal(reason);
        if (last != null) {
            write(last);
        }
        close();
    }

    void close() {
        closed = true;
        var unused = channel.close();
    }

    @Override
    public void ended() {
        connection.onEnded();
    }
}
