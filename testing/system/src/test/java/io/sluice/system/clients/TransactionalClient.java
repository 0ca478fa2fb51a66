/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Drives the transactions of a client library step by step, so that a test can look at the broker in between. The library's program reads
 * one step per line and answers {@code ok [RESULT]} or {@code error MESSAGE}.
 *
 * <pre>
 * init PRODUCER TRANSACTIONAL_ID        creates a producer with the name PRODUCER
 * begin PRODUCER
 * send PRODUCER TOPIC PARTITION VALUE   waits for the acknowledgement
 * offset PRODUCER TOPIC OFFSET          adds an offset of partition 0, for the consumer's group
 * commit PRODUCER
 * abort PRODUCER
 * read TOPIC GROUP COUNT                replaces the consumer with a new one, and returns COUNT committed values
 * </pre>
 */
final class TransactionalClient {
    private final String name;
    private final boolean newProtocol;
    private final Daemon program;

    TransactionalClient(String name, boolean newProtocol, Command command) throws IOException {
        this.name = name;
        this.newProtocol = newProtocol;
        this.program = new Daemon(name, command);
    }

    /** Whether the library uses the protocol of KIP-890 when the broker offers it. */
    boolean usesNewProtocol() {
        return newProtocol;
    }

    /** Runs steps that must succeed. */
    void run(String... steps) throws IOException {
        for (String step : steps) {
            assertThat(attempt(step)).as(step).isEqualTo("ok");
        }
    }

    /** Runs a step and returns its answer. */
    String attempt(String step) throws IOException {
        return program.ask(step);
    }

    List<String> read(String topic, String group, int count) throws IOException {
        String answer = attempt("read " + topic + " " + group + " " + count);
        assertThat(answer).startsWith("ok ");
        return Stream.of(answer.split(" ")).skip(1).toList();
    }

    void kill() {
        program.kill();
    }

    @Override
    public String toString() {
        return name;
    }
}
