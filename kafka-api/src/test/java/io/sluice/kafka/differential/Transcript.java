/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What one broker has answered in one scenario. */
final class Transcript {
    /** @param situation the first cell of a row in the reference's table of differences */
    record Difference(String situation, String ofKafka, String ofSluice, String actual) {}

    final List<String> answers = new ArrayList<>();
    final List<Difference> differences = new ArrayList<>();
    Throwable failure;
    private boolean isPaused;

    /** Adds an answer that both brokers must give, with the line of the scenario that asked. */
    void add(String answer) {
        if (!isPaused) {
            String line = StackWalker.getInstance()
                    .walk(frames -> frames.filter(frame -> frame.getClassName().endsWith("Scenarios"))
                            .map(frame -> Integer.toString(frame.getLineNumber()))
                            .collect(Collectors.joining("<")));
            answers.add("line " + line + ": " + answer);
        }
    }

    <T> T without(Supplier<T> requests) {
        boolean wasPaused = isPaused;
        isPaused = true;
        try {
            return requests.get();
        } finally {
            isPaused = wasPaused;
        }
    }
}
