/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.ServerProcess;
import java.util.LinkedHashMap;
import java.util.Map;

/** The CPU time that each of some named processes had used at one moment. */
record Usage(long nanos, Map<String, Double> cpuSeconds) {
    static Usage of(Map<String, ServerProcess> processes) {
        Map<String, Double> cpuSeconds = new LinkedHashMap<>();
        processes.forEach((name, process) -> cpuSeconds.put(name, process.cpuSeconds()));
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
