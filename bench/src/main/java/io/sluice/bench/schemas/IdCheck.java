/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.schemas;

import io.netty.channel.EventLoopGroup;
import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import io.sluice.bench.security.MeasuredBroker;
import io.sluice.bench.security.WireClient;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes records of 1 KiB to topics with and without the check of ids. The two take turns on one broker, and swap their
 * order in each round. Rounds below 0 warm up.
 *
 * <pre>
 * address=HOST:PORT port=KAFKA_PORT pid=N warmup=N rounds=N batches=N
 * </pre>
 */
public final class IdCheck {
    private static final int RECORD_BYTES = 1024;
    private static final int BATCH_RECORDS = 120;
    private static final int IN_FLIGHT = 5;

    /** Of each topic in a round. They are short, because the speed of a shared machine changes within seconds. */
    private static final int TURNS = 8;

    private final EventLoopGroup loops = WireClient.loops(2);
    private final HttpPort http;
    private final int port;
    private final int batches;
    private int round;

    private IdCheck(Options options) {
        http = HttpPort.of(options);
        port = Integer.parseInt(options.text("port"));
        batches = options.number("batches", 2_400);
    }

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        Options options = new Options(args);
        IdCheck load = new IdCheck(options);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + load.port))) {
            for (load.round = -options.number("warmup", 3); load.round < options.number("rounds", 20); load.round++) {
                load.run(new MeasuredBroker("both", ServerProcess.of(options), admin, load.port));
            }
        }
    }

    private void run(MeasuredBroker broker) throws Exception {
        broker.withTopic(Map.of(), off -> {
            try {
                broker.withTopic(
                        Map.of("confluent.value.schema.validation", "true"),
                        on -> measure(broker.process(), List.of(work(off, false), work(on, true))));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private Map<WireClient, WireClient.Request> work(List<TopicPartition> partitions, boolean checked) {
        int id = http.register(partitions.get(0).topic() + "-value", Orders.schema(0));
        if (accepts(partitions.get(0), id + 1) == checked) {
            throw new IllegalStateException("the topic's setting has no effect");
        }
        return partitions.stream()
                .collect(Collectors.toMap(partition -> connect(), partition -> produce(partition, id)));
    }

    private void measure(ServerProcess process, List<Map<WireClient, WireClient.Request>> sides) {
        int batchesInTurn = Math.max(1, batches / TURNS);
        double[] cpuSeconds = new double[2];
        for (int turn = 0; turn < 2 * TURNS; turn++) {
            int side = Math.floorMod(turn + round, 2);
            double before = process.cpuSeconds();
            sides.get(side).entrySet().stream()
                    .map(each -> each.getKey().run(Collections.nCopies(batchesInTurn, each.getValue()), IN_FLIGHT))
                    .toList()
                    .forEach(CompletableFuture::join);
            cpuSeconds[side] += process.cpuSeconds() - before;
        }
        for (int side = 0; side < 2; side++) {
            double gigabytes = 1e-9 * sides.get(side).size() * TURNS * batchesInTurn * BATCH_RECORDS * RECORD_BYTES;
            new Figures(side == 0 ? "off" : "on", "check")
                    .with("round", round)
                    .with("cpu_s_gb", cpuSeconds[side] / gigabytes)
                    .print();
            sides.get(side).keySet().forEach(WireClient::close);
        }
    }

    private boolean accepts(TopicPartition partition, int id) {
        try (WireClient client = connect()) {
            return client.run(List.of(produce(partition, id)), 1)
                    .handle((done, error) -> error == null)
                    .join();
        }
    }

    private WireClient connect() {
        return new WireClient(loops, port, Optional.empty());
    }

    private static WireClient.Request produce(TopicPartition partition, int id) {
        byte[] value = new byte[RECORD_BYTES];
        new Random(0).nextBytes(value);
        ByteBuffer.wrap(value).put((byte) 0).putInt(id);
        return WireClient.produce(partition, WireClient.batch(BATCH_RECORDS, value));
    }
}
