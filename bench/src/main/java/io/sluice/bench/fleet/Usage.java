/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The CPU time that each of some named processes had used at one moment, and the machine's idle time. */
record Usage(long nanos, Map<String, Double> cpuSeconds) {
    private static final int IDLE_FIELD = 4;
    private static final double TICKS_PER_SECOND = 100;

    static Usage of(Map<String, ServerProcess> processes) throws IOException {
        Map<String, Double> cpuSeconds = new LinkedHashMap<>();
        processes.forEach((name, process) -> cpuSeconds.put(name, process.cpuSeconds()));
        String[] machine = Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +", -1);
        cpuSeconds.put("idle", Long.parseLong(machine[IDLE_FIELD]) / TICKS_PER_SECOND);
        return new Usage(System.nanoTime(), cpuSeconds);
    }

    double secondsSince(Usage earlier) {
        return (nanos - earlier.nanos) / 1e9;
    }

    /** How many cores a process has kept busy, on average. */
    double coresSince(Usage earlier, String name) {
        return (cpuSeconds.get(name) - earlier.cpuSeconds.get(name)) / secondsSince(earlier);
    }

    void addCoresSince(Usage earlier, Figures figures) {
        cpuSeconds.keySet().forEach(name -> figures.with(name + "_cores", coresSince(earlier, name)));
    }
}
