/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.netty.channel.EventLoopGroup;
import io.sluice.bench.security.WireClient;
import io.sluice.bench.security.WireClient.Request;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The light client writes records of 1 KiB to three partitions with {@code acks=all}, and then reads them. */
final class Throughput implements Workload {
    private static final int PARTITIONS = 3;
    private static final int RECORD_BYTES = 1024;

    private static final int BATCHES_PER_FETCH = 8;
    private static final int IN_FLIGHT = 5;
    /** Reading costs so little that one pass would be a few ticks of the clock. */
    private static final int READ_PASSES = 4;

    private final EventLoopGroup loops = WireClient.loops(1);
    private final Map<Server, Integer> warmups = new HashMap<>();
    private final Load measured;

    /** The JIT compiler counts calls, and the measured load has too few requests for it. Two of three warm-ups use this one. */
    private final Load warming;

    private record Load(int batchRecords, int fetches) {}

    Throughput(double scale) {
        measured = new Load(120, (int) Math.max(1, 300 * scale));
        warming = new Load(17, (int) Math.max(1, 1_500 * scale));
    }

    @Override
    public void run(Server server, boolean warmup, ObjDoubleConsumer<String> figures) throws Exception {
        Load load = warmup && warmups.merge(server, 1, Integer::sum) % 3 != 0 ? warming : measured;
        if (server.label().equals("limit")) {
            run(server, load, "any", Collections.nCopies(PARTITIONS, server.port()), figures);
        } else {
            try (Topic topic = Topic.create(server, PARTITIONS)) {
                run(server, load, topic.name(), topic.ports(), figures);
            }
        }
    }

    private void run(Server server, Load load, String topic, List<Integer> ports, ObjDoubleConsumer<String> figures) {
        int fetches = load.fetches();
        MemoryRecords batch = WireClient.batch(load.batchRecords(), new byte[RECORD_BYTES]);
        List<WireClient> clients = ports.stream()
                .map(port -> new WireClient(loops, port, Optional.empty()))
                .toList();
        double gigabytes = (double) PARTITIONS * fetches * BATCHES_PER_FETCH * load.batchRecords() * RECORD_BYTES / 1e9;
        double kernelBefore = server.kernelSeconds();
        double cpu = cpuOf(
                server,
                clients,
                IN_FLIGHT,
                index -> Collections.nCopies(
                        fetches * BATCHES_PER_FETCH, WireClient.produce(new TopicPartition(topic, index), batch)));
        figures.accept("write: CPU, s/GB", cpu / gigabytes);
        figures.accept("write: of that in the kernel, s/GB", (server.kernelSeconds() - kernelBefore) / gigabytes);
        cpu = cpuOf(
                server,
                clients,
                1,
                index -> IntStream.range(0, READ_PASSES * fetches)
                        .mapToObj(i -> WireClient.fetch(
                                new TopicPartition(topic, index),
                                (long) (i % fetches) * BATCHES_PER_FETCH * load.batchRecords(),
                                BATCHES_PER_FETCH * batch.sizeInBytes(),
                                0))
                        .toList());
        figures.accept("read: CPU, s/GB", cpu / gigabytes / READ_PASSES);
        clients.forEach(WireClient::close);
    }

    private static double cpuOf(
            Server server, List<WireClient> clients, int inFlight, IntFunction<List<Request>> requests) {
        List<List<Request>> prepared =
                IntStream.range(0, PARTITIONS).mapToObj(requests).toList();
        double before = server.cpuSeconds();
        IntStream.range(0, PARTITIONS)
                .mapToObj(index -> clients.get(index).run(prepared.get(index), inFlight))
                .toList()
                .forEach(CompletableFuture::join);
        return server.cpuSeconds() - before;
    }
}
