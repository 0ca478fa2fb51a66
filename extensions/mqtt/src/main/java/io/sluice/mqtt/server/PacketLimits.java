/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.netty.channel.Channel;
import io.sluice.mqtt.MqttLimits;
import io.sluice.node.metrics.Meters;
import io.sluice.settings.BrokerSettings;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** The size, time and memory that packets may take, for all connections of a node, and how often that ended one. Thread-safe. */
final class PacketLimits {
    private static final int CONNECT_BYTES_MAX = 128 << 10;

    final long connectTimeoutMs;
    final long packetTimeoutMs;

    private final int packetBytesMax;
    private final long memoryMax;
    private final AtomicLong memory = new AtomicLong();
    private final Map<CloseReason, LongAdder> closed = new EnumMap<>(CloseReason.class);

    PacketLimits(int packetBytesMax, long memoryMax, long connectTimeoutMs, long packetTimeoutMs) {
        this.packetBytesMax = packetBytesMax;
        this.memoryMax = memoryMax;
        this.connectTimeoutMs = connectTimeoutMs;
        this.packetTimeoutMs = packetTimeoutMs;
        for (CloseReason reason : CloseReason.values()) {
            closed.put(reason, new LongAdder());
        }
    }

    static PacketLimits of(BrokerSettings settings) {
        MqttLimits limits = MqttLimits.of(settings);
        return new PacketLimits(
                limits.packetMaxBytes(),
                Math.max(2L * limits.packetMaxBytes(), settings.longValue("sluice.mqtt.memory.max.bytes")),
                limits.connectTimeoutMs(),
                settings.longValue("sluice.mqtt.packet.timeout.ms"));
    }

    void register(Meters meters) {
        meters.gauge("mqtt.memory.bytes", "memory of incomplete MQTT packets", this::memoryUsed);
        closed.forEach((reason, count) -> meters.counter(
                "mqtt.sockets.closed",
                "MQTT connections that ended at a limit of the listener, or because of bad input",
                count,
                "reason",
                reason.name().toLowerCase(Locale.ROOT)));
    }

    int bytesMax(boolean connect) {
        return connect ? Math.min(CONNECT_BYTES_MAX, packetBytesMax) : packetBytesMax;
    }

    /** CONNECT gets only the first half of the memory, so that strangers can't use up that of clients who have logged in. */
    boolean reserve(int bytes, boolean connect) {
        long max = connect ? memoryMax / 2 : memoryMax;
        return memory.getAndUpdate(used -> used + bytes <= max ? used + bytes : used) + bytes <= max;
    }

    void release(int bytes) {
        memory.addAndGet(-bytes);
    }

    long memoryUsed() {
        return memory.get();
    }

    void count(CloseReason reason) {
        closed.get(reason).increment();
    }

    void close(Channel channel, CloseReason reason) {
        count(reason);
        var unused = channel.close();
    }
}
