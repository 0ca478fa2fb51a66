/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/** Keeps the alerts of a run and their latencies, and compares them with those that the input must give. */
final class Check {
    private final Input input;
    private final long warmUpMs;
    private final List<Alert> received = new ArrayList<>();
    private final LongStream.Builder latencies = LongStream.builder();

    Check(Input input, long warmUpMs) {
        this.input = input;
        this.warmUpMs = warmUpMs;
    }

    void add(Alert alert, long latencyNanos) {
        received.add(alert);
        if (input.time(alert) >= warmUpMs) {
            latencies.add(latencyNanos);
        }
    }

    /** Prints the result, and returns whether it is right. */
    boolean report(long endMs) {
        List<Alert> expected = input.alerts(endMs);
        Set<Alert> missing = new HashSet<>(expected);
        List<Alert> extra = new ArrayList<>();
        for (Alert alert : received) {
            if (!missing.remove(alert)) {
                extra.add(alert);
            }
        }
        if (!missing.isEmpty() || !extra.isEmpty()) {
            System.out.printf(
                    "WRONG: of %d alerts, %d are missing, and %d more are wrong or repeated%n",
                    expected.size(), missing.size(), extra.size());
            missing.stream().limit(5).forEach(alert -> System.out.println("missing: " + alert));
            extra.stream().limit(5).forEach(alert -> System.out.println("wrong or repeated: " + alert));
            return false;
        }
        System.out.printf(
                "alerts: all %d are right; at the window's edge, %d have the pattern first and %d the login%n",
                expected.size(), count(expected, Input.WITHIN_MS), count(expected, -Input.WITHIN_MS));
        long[] sorted = latencies.build().sorted().toArray();
        if (sorted.length > 0) {
            System.out.printf(
                    "latency: p50 %.1f ms, p99 %.1f ms, max %.1f ms, of %d alerts%n",
                    percentileMs(sorted, 50), percentileMs(sorted, 99), percentileMs(sorted, 100), sorted.length);
        }
        return true;
    }

    private long count(List<Alert> alerts, long loginLaterMs) {
        return alerts.stream()
                .filter(alert ->
                        input.logins().time(alert.login()) == input.patterns().time(alert.pattern()) + loginLaterMs)
                .count();
    }

    private static double percentileMs(long[] sorted, long percent) {
        return sorted[(int) ((sorted.length * percent - 1) / 100)] / 1e6;
    }
}
