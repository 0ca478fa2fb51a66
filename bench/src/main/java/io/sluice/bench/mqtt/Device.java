/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.mqtt;

import io.sluice.bench.measure.Histogram;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/**
 * A client with one message in flight. After a lost connection it goes to the next node, and repeats what the standard
 * asks for.
 */
final class Device implements Sockets.Listener {
    final String topic;
    final int qos;
    final Arrivals received = new Arrivals();

    private final Fleet fleet;
    private final String clientId;
    private final boolean persistent;
    private final String filter;
    private final Queue<Planned> unacknowledged = new ArrayDeque<>(2);
    private final Set<Integer> awaitingRelease = new HashSet<>();
    private Sockets.Connection connection;
    private int node;
    private int acknowledged;
    private boolean hasSession;
    private boolean ready;
    private boolean sent;
    private boolean released;
    private long readyNanos;

    /** The latency counts from the planned time, so a slow server cannot hide a wait by slowing the sender. */
    private record Planned(long nanos, Histogram latencies) {}

    /** The filter is null for a device that does not subscribe. */
    Device(Fleet fleet, int number, int qos, boolean persistent, String filter) {
        this.fleet = fleet;
        this.clientId = "truck" + number;
        this.topic = topic(number);
        this.qos = qos;
        this.persistent = persistent;
        this.filter = filter;
        this.node = number;
    }

    static String topic(int number) {
        return "trucks/" + number + "/messages";
    }

    void connect() {
        try {
            connection = fleet.open(node++, this);
            connection.send(Packets.connect(clientId, persistent));
        } catch (IOException e) {
            lost();
        }
    }

    void disconnect() {
        connection.close();
        ready = false;
        fleet.left();
    }

    void publish(long plannedNanos, Histogram latencies) {
        unacknowledged.add(new Planned(plannedNanos, latencies));
        if (ready && !sent) {
            sendNext();
        }
    }

    int acknowledged() {
        return acknowledged;
    }

    long readyNanos() {
        return readyNanos;
    }

    @Override
    public void received(int type, int flags, ByteBuffer body) {
        switch (type) {
            case Packets.CONNACK -> connected(body.get() == 1, body.get());
            case Packets.SUBACK -> {
                check(body.get(2) == qos, "was not granted its QoS");
                becomeReady();
            }
            case Packets.PUBLISH -> message((flags >> 1) & 3, body);
            case Packets.PUBREL -> {
                int packetId = body.getChar();
                awaitingRelease.remove(packetId);
                connection.send(Packets.acknowledgement(Packets.PUBCOMP, packetId));
            }
            case Packets.PUBACK, Packets.PUBREC, Packets.PUBCOMP -> answered(type, body.getChar());
            default -> check(false, "got a packet of type " + type);
        }
    }

    @Override
    public void lost() {
        if (ready) {
            fleet.left();
        }
        ready = false;
        fleet.retry(this);
    }

    private void connected(boolean sessionPresent, int returnCode) {
        if (returnCode != 0) {
            connection.close();
            lost();
            return;
        }
        check(sessionPresent || !hasSession, "has lost its session");
        if (filter == null || hasSession) {
            becomeReady();
        } else {
            connection.send(Packets.subscribe(filter, qos));
        }
    }

    private void becomeReady() {
        hasSession = persistent;
        ready = true;
        readyNanos = System.nanoTime();
        fleet.joined();
        sendNext();
    }

    private void sendNext() {
        if (released) {
            connection.send(Packets.acknowledgement(Packets.PUBREL, Packets.packetId(acknowledged)));
        } else if (!unacknowledged.isEmpty()) {
            connection.send(Packets.publish(topic, qos, acknowledged, sent));
            sent = true;
        }
    }

    private void answered(int type, int packetId) {
        int expected = qos == 1 ? Packets.PUBACK : released ? Packets.PUBCOMP : Packets.PUBREC;
        check(sent && type == expected && packetId == Packets.packetId(acknowledged), "got a wrong acknowledgement");
        released = type == Packets.PUBREC;
        if (!released) {
            Planned message = unacknowledged.remove();
            message.latencies().add((System.nanoTime() - message.nanos()) / 1000);
            acknowledged++;
            sent = false;
            fleet.acknowledged();
        }
        sendNext();
    }

    private void message(int messageQos, ByteBuffer body) {
        int afterTopic = 2 + body.getChar(0);
        check(messageQos == qos && body.limit() == afterTopic + 2 + Packets.PAYLOAD_BYTES, "got a wrong message");
        int packetId = body.getChar(afterTopic);
        if (qos == 1 || awaitingRelease.add(packetId)) {
            received.add(body.getInt(afterTopic + 2));
        }
        connection.send(Packets.acknowledgement(qos == 1 ? Packets.PUBACK : Packets.PUBREC, packetId));
    }

    private void check(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(clientId + " " + problem);
        }
    }
}
