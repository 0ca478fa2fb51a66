/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.schemas;

import io.netty.channel.EventLoopGroup;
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
                for (boolean checked : List.of(load.round % 2 == 0, load.round % 2 != 0)) {
                    var broker = new MeasuredBroker(checked ? "on" : "off", ServerProcess.of(options), admin, load.port);
                    broker.withTopic(
                            Map.of("confluent.value.schema.validation", Boolean.toString(checked)),
                            partitions -> load.run(broker, partitions, checked));
                }
            }
        }
    }

    private void run(MeasuredBroker broker, List<TopicPartition> partitions, boolean checked) {
        int id = http.register(partitions.get(0).topic() + "-value", Orders.schema(0));
        if (accepts(partitions.get(0), id + 1) == checked) {
            throw new IllegalStateException("the check is not " + broker.label());
        }
        Map<WireClient, WireClient.Request> work = partitions.stream()
                .collect(Collectors.toMap(partition -> connect(), partition -> produce(partition, id)));
        long bytes = (long) partitions.size() * batches * BATCH_RECORDS * RECORD_BYTES;
        broker.measure("check", round, bytes, () -> work.entrySet().stream()
                .map(each -> each.getKey().run(Collections.nCopies(batches, each.getValue()), IN_FLIGHT))
                .toList()
                .forEach(CompletableFuture::join));
        work.keySet().forEach(WireClient::close);
    }

    private boolean accepts(TopicPartition partition, int id) {
        try (WireClient client = connect()) {
            return client.run(List.of(produce(partition, id)), 1).handle((done, error) -> error == null).join();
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
