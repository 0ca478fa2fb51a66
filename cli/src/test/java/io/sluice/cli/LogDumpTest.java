/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.transaction.AbortedTransactions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogDumpTest {
    @Test
    void logDumpShowsMarkersAndAbortedTransactions(@TempDir Path folder) throws IOException {
        // Given
        Path segment = Files.write(
                folder.resolve("marker.log"),
                new EndMarker(7, (short) 1, false, 12).toBatch(0).array());
        var entry = new AbortedTransactions.Entry(new AbortedTransaction(7, 30, 41), 42);
        Path aborted = Files.write(
                folder.resolve("0.aborted"),
                AbortedTransactions.NONE.plus(entry).encode(42).array());

        // When
        StringWriter shown = new StringWriter();
        int code = SluiceCommand.commandLine("log")
                .setOut(new PrintWriter(shown, true))
                .execute("log", "dump", segment.toString(), aborted.toString());

        // Then
        assertThat(code).isZero();
        assertThat(shown.toString()).contains("abort by coordinator epoch 12").containsPattern("7 +30 +41");
    }
}
