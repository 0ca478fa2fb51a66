/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.mqtt;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Runs one workload of {@code mqtt.sh}. It prints its figures only if its checks pass. */
public final class MqttLoad {
    private static final int FIRST_CONNECTIONS = 100;
    private static final int LATENCY_MESSAGES = 5000;
    private static final long LATENCY_PAUSE_NANOS = 500_000;

    private final Options options;
    private final Fleet fleet;
    private final Figures figures;
    private final List<ServerProcess> servers;
    private final Histogram ignoredLatencies = new Histogram();
    private final boolean sluice;
    private final int size;
    private final int warmup;
    private final int seconds;

    private MqttLoad(Options options) throws IOException {
        this.options = options;
        fleet = new Fleet(options.numbers("mqtt"));
        figures = new Figures(options.text("label"), options.text("what"));
        servers = options.numbers("pids").stream().map(ServerProcess::new).toList();
        sluice = options.text("label").equals("sluice");
        size = options.number("size", 0);
        warmup = options.number("warmup", 0);
        seconds = options.number("seconds", 1);
    }

    public static void main(String[] args) throws Exception {
        MqttLoad load = new MqttLoad(new Options(args));
        switch (load.options.text("what")) {
            case "cpu", "fleet" -> load.steady();
            case "idle" -> load.idle();
            case "latency" -> load.latency();
            case "command" -> load.command();
            case "kill" -> load.kill();
            default -> throw new IllegalArgumentException("unknown workload " + load.options.text("what"));
        }
        load.figures.with("connection_retries", load.fleet.retried()).print();
    }

    private void steady() throws IOException {
        int first = options.number("process", 0) * size;
        int rate = options.number("rate", size / 2);
        long began = System.nanoTime();
        for (int i = 0; i < size; i++) {
            fleet.add(first + i, 1, false, null);
        }
        fleet.awaitConnected();
        figures.with("connections", size).with("connect_s", secondsSince(began));
        awaitOtherProcesses("connected");
        // The rate rises in steps, because a server that has just started would fall behind.
        for (int quarters = 1; quarters <= 4; quarters++) {
            int lower = Math.max(1, rate * quarters / 4);
            fleet.publish(lower, (long) lower * warmup / 4);
        }
        fleet.awaitAcknowledged();
        awaitOtherProcesses("warm");
        long messages = (long) rate * seconds;
        ServerProcess self = new ServerProcess(ProcessHandle.current().pid());
        double ownCpu = self.cpuSeconds();
        double cpu = cpuSeconds();
        began = System.nanoTime();
        Histogram latencies = fleet.publish(rate, messages);
        fleet.awaitAcknowledged();
        figures.with("messages", messages)
                .with("per_s", messages / secondsSince(began))
                .with("cpu_us", (cpuSeconds() - cpu) * 1e6 / messages / options.number("processes", 1))
                .with("load_cpu_us", (self.cpuSeconds() - ownCpu) * 1e6 / messages);
        report(latencies);
        awaitOtherProcesses("measured");
        if (sluice) {
            figures.with("stored_twice", topic().check(fleet.devices));
        }
    }

    /** The first connections pay for what a node needs only once. */
    private void idle() throws IOException {
        boolean persistent = options.text("sessions").equals("persistent");
        addSubscribers(FIRST_CONNECTIONS, persistent);
        long before = memoryBytes();
        addSubscribers(size, persistent);
        figures.with("connections", size)
                .with("sessions", options.text("sessions"))
                .with(sluice ? "heap_bytes" : "rss_bytes", (memoryBytes() - before) / size);
        fleet.publish(5000, fleet.devices.size());
        checkOwnMessages();
    }

    private void addSubscribers(int count, boolean persistent) throws IOException {
        for (int i = 0; i < count; i++) {
            int number = fleet.devices.size();
            fleet.add(number, 1, persistent, Device.topic(number));
        }
        fleet.awaitConnected();
    }

    private void latency() throws IOException {
        Device publisher = fleet.add(0, 1, false, null);
        Device subscriber = fleet.add(1, 1, false, publisher.topic);
        fleet.awaitConnected();
        long began = System.nanoTime();
        while (secondsSince(began) < warmup) {
            deliverOne(publisher, subscriber);
        }
        figures.with("warmup_messages", publisher.acknowledged()).with("messages", LATENCY_MESSAGES);
        Histogram latencies = new Histogram();
        for (int i = 0; i < LATENCY_MESSAGES; i++) {
            LockSupport.parkNanos(LATENCY_PAUSE_NANOS);
            latencies.add(deliverOne(publisher, subscriber) / 1000);
        }
        subscriber.received.check(publisher, "at the subscriber");
        report(latencies);
    }

    private long deliverOne(Device publisher, Device subscriber) throws IOException {
        int earlier = subscriber.received.inOrder();
        long sent = System.nanoTime();
        fleet.publish(publisher, sent, ignoredLatencies);
        fleet.await("the message", () -> subscriber.received.inOrder() > earlier);
        fleet.awaitAcknowledged();
        return subscriber.received.lastNanos() - sent;
    }

    private void command() throws IOException, ExecutionException {
        Device office = fleet.add(0, 1, false, null);
        Device truck = fleet.add(1, 1, true, office.topic);
        fleet.awaitConnected();
        deliverOne(office, truck);
        truck.disconnect();
        long began = System.nanoTime();
        topic().fill(size);
        fleet.publish(office, System.nanoTime(), ignoredLatencies);
        fleet.awaitAcknowledged();
        figures.with("records", size).with("fill_s", secondsSince(began));
        began = System.nanoTime();
        truck.connect();
        fleet.await("the command", () -> truck.received.inOrder() == office.acknowledged());
        figures.with("connack_ms", (truck.readyNanos() - began) / 1e6)
                .with("after_connack_ms", (truck.received.lastNanos() - truck.readyNanos()) / 1e6);
    }

    /** Every tenth device uses QoS 2. Each receives its own messages, which checks the delivery too. */
    private void kill() throws IOException {
        for (int i = 0; i < size; i++) {
            fleet.add(i, i % 10 == 0 ? 2 : 1, true, Device.topic(i));
        }
        fleet.awaitConnected();
        int rate = size / 2;
        fleet.publish(rate, size);
        fleet.awaitAcknowledged();
        int leader = topic().leader();
        fleet.publish(rate, (long) rate * warmup);
        long killed = System.nanoTime();
        ProcessHandle.of(servers.get(leader - 1).pid()).orElseThrow().destroyForcibly();
        Histogram latencies = fleet.publish(rate, (long) rate * seconds);
        fleet.awaitConnected();
        checkOwnMessages();
        var back = fleet.devices.stream()
                .mapToLong(device -> device.readyNanos() - killed)
                .filter(nanos -> nanos > 0)
                .summaryStatistics();
        if (back.getCount() == 0) {
            throw new IllegalStateException("no device was connected to node " + leader);
        }
        figures.with("connections", size)
                .with(
                        "messages",
                        fleet.devices.stream().mapToLong(Device::acknowledged).sum())
                .with("reconnected", back.getCount())
                .with("back_s", back.getMax() / 1e9)
                .with("qos1_stored_twice", topic().check(fleet.devices))
                .with(
                        "qos1_delivered_twice",
                        fleet.devices.stream()
                                .mapToLong(d -> d.received.repeated())
                                .sum());
        report(latencies);
    }

    private void checkOwnMessages() throws IOException {
        fleet.awaitAcknowledged();
        for (Device device : fleet.devices) {
            fleet.await("the messages of " + device.topic, () -> device.received.inOrder() >= device.acknowledged());
        }
        fleet.devices.forEach(device -> device.received.check(device, "at the subscriber"));
    }

    /** Keeps the processes of one fleet in the same phase, through files in a shared folder. */
    private void awaitOtherProcesses(String phase) throws IOException {
        int processes = options.number("processes", 1);
        if (processes > 1) {
            Path folder = Path.of(options.text("folder"));
            Files.createFile(folder.resolve(phase + options.text("process")));
            fleet.await(
                    "the other processes to be " + phase,
                    () -> IntStream.range(0, processes).allMatch(i -> Files.exists(folder.resolve(phase + i))));
        }
    }

    private void report(Histogram latencies) {
        figures.with("p50_ms", latencies.quantileMs(0.5))
                .with("p99_ms", latencies.quantileMs(0.99))
                .with("max_ms", latencies.maxMs());
    }

    private MessageTopic topic() {
        return new MessageTopic(options.numbers("kafka"));
    }

    /** A checkpoint of the sessions can leave megabytes of garbage between a collection and the reading. */
    private long memoryBytes() {
        ServerProcess server = servers.get(0);
        return sluice
                ? LongStream.generate(server::liveHeapBytes).limit(3).min().orElseThrow()
                : server.rssBytes();
    }

    private double cpuSeconds() {
        return servers.stream().mapToDouble(ServerProcess::cpuSeconds).sum();
    }

    private static double secondsSince(long nanos) {
        return (double) (System.nanoTime() - nanos) / TimeUnit.SECONDS.toNanos(1);
    }
}
