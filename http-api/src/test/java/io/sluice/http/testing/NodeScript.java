/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Patience;
import io.sluice.testing.Requirement;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A script in Node, beside {@code sluice.mjs}. */
public final class NodeScript {
    private final Path output;
    private final Process process;

    private NodeScript(Path output, Process process) {
        this.output = output;
        this.process = process;
    }

    /** @param folder of the test; one script at a time */
    public static NodeScript start(Path folder, String script) throws IOException {
        Requirement.NODE.check();
        Files.write(folder.resolve("sluice.mjs"), module());
        Files.writeString(folder.resolve("test.mjs"), script);
        Path output = folder.resolve("output");
        return new NodeScript(
                output,
                new ProcessBuilder("node", "--no-warnings", "test.mjs")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start());
    }

    /** The client as nodes serve it. */
    public static byte[] module() throws IOException {
        try (InputStream in = NodeScript.class.getResourceAsStream("/io/sluice/http/web/sluice.js")) {
            return in.readAllBytes();
        }
    }

    /** Waits until it has ended: what it printed. */
    public List<String> output() throws Exception {
        boolean ended = process.waitFor(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
        process.destroyForcibly();
        List<String> lines = Files.readAllLines(output, StandardCharsets.UTF_8);
        assertThat(ended).as(() -> "Node goes on: " + lines).isTrue();
        return lines;
    }
}
