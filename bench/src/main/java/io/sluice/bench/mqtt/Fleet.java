/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.mqtt;

import io.sluice.bench.measure.Histogram;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Connects the devices of one process, and lets them publish in turn at a fixed rate. */
final class Fleet {
    private static final long WAIT_SECONDS = 60;
    private static final long RETRY_NANOS = 500_000_000;
    /** Without a pause between rounds, the load would take a whole core. */
    private static final long PAUSE_NANOS = 1_000_000;
    /** Mosquitto lets only 100 connections wait to be accepted. */
    private static final int CONNECTING_MAX = 90;

    final List<Device> devices = new ArrayList<>();

    private final Sockets sockets = new Sockets();
    private final Queue<Retry> retries = new ArrayDeque<>();
    private final List<Integer> ports;
    private int ready;
    private long retried;
    private long published;
    private long acknowledged;

    private record Retry(long nanos, Device device) {}

    Fleet(List<Integer> ports) throws IOException {
        this.ports = ports;
    }

    /** Returns when the device is connecting, so that only a few connect at once. */
    Device add(int number, int qos, boolean persistent, String filter) throws IOException {
        await("connections", () -> devices.size() - ready < CONNECTING_MAX);
        Device device = new Device(this, number, qos, persistent, filter);
        devices.add(device);
        device.connect();
        return device;
    }

    void awaitConnected() throws IOException {
        await("connections", () -> ready == devices.size());
    }

    /** The returned latencies are complete after {@link #awaitAcknowledged}. */
    Histogram publish(int perSecond, long messages) throws IOException {
        Histogram latencies = new Histogram();
        long start = System.nanoTime();
        for (long i = 0; i < messages; i++) {
            long planned = start + i * 1_000_000_000 / perSecond;
            while (System.nanoTime() < planned) {
                LockSupport.parkNanos(PAUSE_NANOS);
                serve(0);
            }
            if (i % 1000 == 0) {
                serve(0); // A sender that has fallen behind must still read.
            }
            publish(devices.get((int) (published % devices.size())), planned, latencies);
        }
        return latencies;
    }

    void publish(Device device, long plannedNanos, Histogram latencies) {
        published++;
        device.publish(plannedNanos, latencies);
    }

    void awaitAcknowledged() throws IOException {
        await("acknowledgements", () -> acknowledged == published);
    }

    void await(String what, BooleanSupplier condition) throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException(
                        "waited %d s for %s: %d of %d devices connected, %d retries, %d of %d messages acknowledged"
                                .formatted(
                                        WAIT_SECONDS, what, ready, devices.size(), retried, acknowledged, published));
            }
            serve(10);
        }
    }

    /** Connections that were lost or refused. */
    long retried() {
        return retried;
    }

    Sockets.Connection open(int node, Device device) throws IOException {
        return sockets.open(ports.get(node % ports.size()), device);
    }

    void joined() {
        ready++;
    }

    void left() {
        ready--;
    }

    void acknowledged() {
        acknowledged++;
    }

    void retry(Device device) {
        retried++;
        retries.add(new Retry(System.nanoTime() + RETRY_NANOS, device));
    }

    private void serve(long timeoutMs) throws IOException {
        sockets.poll(timeoutMs);
        while (!retries.isEmpty() && retries.peek().nanos() < System.nanoTime()) {
            retries.remove().device().connect();
        }
    }
}
