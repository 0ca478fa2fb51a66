/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.sluice.bench.load.Transactions;
import io.sluice.bench.measure.Options;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Collectors;

/** The load of {@link Transactions}, on servers that stay up long enough for the JIT compiler. */
final class Commits implements Workload {
    private static final List<Integer> PARTITIONS = List.of(1, 10);
    private static final List<Integer> PRODUCERS = List.of(1, 16);

    private final double scale;

    Commits(double scale) {
        this.scale = scale;
    }

    @Override
    public void run(Server server, boolean warmup, ObjDoubleConsumer<String> figures) throws Exception {
        // The compiler counts calls, so a warm-up has small transactions. Each node's compiler needs its own time.
        int seconds = (int) Math.max(1, scale * (warmup ? 6 * server.nodes().size() : 4));
        try (Topic topic = Topic.create(server, Collections.max(PARTITIONS))) {
            var options = new Options(new String[] {
                "label=" + server.label(),
                "bootstrap=127.0.0.1:" + server.port(),
                "pids="
                        + server.nodes().stream()
                                .map(node -> Long.toString(node.pid()))
                                .collect(Collectors.joining(",")),
                "topic=" + topic.name(),
                "records=" + (warmup ? 10 : 100)
            });
            for (int partitions : PARTITIONS) {
                for (int producers : PRODUCERS) {
                    double cpuBefore = server.cpuSeconds();
                    double kernelBefore = server.kernelSeconds();
                    double cpuMs = Transactions.cpuMsForEach(options, partitions, producers, seconds);
                    double kernelShare = (server.kernelSeconds() - kernelBefore) / (server.cpuSeconds() - cpuBefore);
                    String name = "partitions=" + partitions + " producers=" + producers;
                    figures.accept(name + ": CPU for each, ms", cpuMs);
                    figures.accept(name + ": of that in the kernel, ms", cpuMs * kernelShare);
                }
            }
        }
    }
}
