/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Writes records of 100 B to all partitions of a topic in turn, at a fixed rate, and prints their latency and the broker's forces
 * as members of a JSON object. The arguments are BOOTSTRAP TOPIC PARTITIONS RATE WARMUP_S SECONDS FORCES_FILE.
 */
public final class KeyedLoad {
    private KeyedLoad() {}

    public static void main(String[] arguments) throws IOException {
        int rate = Integer.parseInt(arguments[3]);
        int warmup = Integer.parseInt(arguments[4]);
        int seconds = Integer.parseInt(arguments[5]);
        Path forces = Path.of(arguments[6]);
        try (PacedSender sender = new PacedSender(
                arguments[0],
                arguments[1],
                Integer.parseInt(arguments[2]),
                rate * (warmup + seconds),
                rate,
                100,
                Map.of())) {
            CompletableFuture<Long> before = CompletableFuture.supplyAsync(
                    () -> forces.toFile().length(), CompletableFuture.delayedExecutor(warmup, TimeUnit.SECONDS));
            sender.run();
            double[] latencies = sender.latenciesMs(warmup, (double) warmup + seconds);
            System.out.printf(
                    "\"rc\":%d,\"p50_ms\":%s,\"p99_ms\":%s,\"forces_s\":%d%n",
                    Arrays.stream(sender.error).filter(Objects::nonNull).count(),
                    latencies[latencies.length / 2],
                    latencies[(int) (latencies.length * 0.99)],
                    (Files.size(forces) - before.join()) / seconds);
        }
    }
}
