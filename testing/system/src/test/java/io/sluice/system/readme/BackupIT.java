/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.Checkout;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores a node and a cluster with the commands of {@code docs/guides/operations.md}, as they stand there. */
@Tag("slow")
class BackupIT {
    private static final int PORTS = 9;

    @TempDir
    private Path folder;

    private String bootstrap;

    @Test
    void aNodeIsAsItWasWhenItWasBackedUp() throws Exception {
        // Given a record that a group has read
        try (SluiceProcess node = start()) {
            sluice("topics create kept && echo before | sluice produce kept && sluice consume kept --group readers");
            node.stop();
        }

        // When
        run(page("back up a node"));
        try (SluiceProcess node = start()) {
            sluice("topics create later && echo after | sluice produce kept");
            node.stop();
        }
        run(page("restore a node"));

        // Then
        try (SluiceProcess node = start()) {
            assertRestored();
            node.stop();
        }
    }

    @Test
    @Tag("soak")
    void aClusterIsAsItWasWhenItWasBackedUp() throws Exception {
        // Given a record that a group has read, on three nodes
        int port = ReservedPorts.next(PORTS).get(0);
        bootstrap = "127.0.0.1:" + port;
        try {
            run(inCheckout("deploy/local-cluster.sh start --kafka " + port + " --akka " + (port + 3) + " --http "
                    + (port + 6) + " -D offsets.topic.num.partitions=3"));
            sluice("topics create kept --replicas 3 && echo before | sluice produce kept"
                    + " && sluice consume kept --group readers");

            // When
            run(inCheckout(page("back up a cluster")));
            sluice("topics create later && echo after | sluice produce kept");
            run(inCheckout(page("restore a cluster")));

            // Then
            assertRestored();
            assertThat(sluice("cluster status")).contains("all partitions are served", "nodes       3,");
        } finally {
            new ProcessBuilder("bash", "-c", inCheckout("for n in 1 2 3; do deploy/local-cluster.sh kill $n; done"))
                    .directory(folder.toFile())
                    .inheritIO()
                    .start()
                    .waitFor();
        }
    }

    private void assertRestored() throws Exception {
        assertThat(sluice("consume kept")).isEqualTo("before\n");
        assertThat(sluice("topics list")).contains("kept").doesNotContain("later");
        assertThat(sluice("groups lag readers")).containsPattern("readers +kept +0 +1 +1 +0\n");
    }

    private SluiceProcess start() throws IOException {
        SluiceProcess node = SluiceProcess.in(folder.resolve("data"))
                .javaOptions(JvmOptions.SLUICE)
                .start();
        bootstrap = node.bootstrap();
        return node;
    }

    private static String page(String name) throws IOException {
        Matcher block = Pattern.compile("<!-- test: " + name + " -->\n```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Checkout.file("docs/guides/operations.md")));
        assertThat(block.find()).as("the page says how to %s", name).isTrue();
        return block.group(1);
    }

    /** On a busy machine, three nodes need more than the minute that the script gives them. */
    private static String inCheckout(String script) throws IOException {
        Path program = Checkout.file("deploy/local-cluster.sh").toRealPath();
        return script.replace("deploy/local-cluster.sh", "'" + program + "' --timeout 300");
    }

    private String sluice(String command) throws Exception {
        return run("sluice() { '" + SluiceProcess.launcher() + "' \"$@\"; }; sluice " + command);
    }

    private String run(String script) throws Exception {
        Path out = Files.createTempFile("backup", ".out");
        ProcessBuilder builder = new ProcessBuilder("bash", "-euc", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile());
        builder.environment().put("SLUICE", SluiceProcess.launcher().toString());
        builder.environment().put("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
        if (bootstrap != null) {
            builder.environment().put("SLUICE_BOOTSTRAP", bootstrap);
        }
        Process process = builder.start();
        boolean ended = process.waitFor(900, TimeUnit.SECONDS);
        process.destroyForcibly().waitFor();
        String output = Files.readString(out);
        Files.delete(out);
        assertThat(ended && process.exitValue() == 0)
                .as("%s succeeded; it said: %s", script, output)
                .isTrue();
        return output;
    }
}
