/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes share a folder. */
class FolderStoreIT {
    private static final String KEY = "manifest";

    @Test
    void aReplacementComparesOnlyAfterTheOtherProcessHasWritten(@TempDir Path root) throws Exception {
        FolderStore store = new FolderStore(root);
        String version = store.replace(KEY, UTF_8.encode("first"), null);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process writer = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), SlowWriter.class.getName(), root.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(writer.inputReader(UTF_8).readLine()).isEqualTo("locked");
            FutureTask<String> replacement = new FutureTask<>(() -> store.replace(KEY, UTF_8.encode("ours"), version));
            Thread thread = new Thread(replacement);

            thread.start();
            await().until(() -> replacement.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
            writer.getOutputStream().close();

            assertThatThrownBy(replacement::get).hasCauseInstanceOf(ObjectStore.ConflictException.class);
            assertThat(root.resolve(KEY)).hasContent("theirs");
        } finally {
            writer.destroyForcibly().waitFor();
        }
    }

    /** Holds the lock of the key until its input ends. */
    static final class SlowWriter {
        private SlowWriter() {}

        public static void main(String[] arguments) throws IOException {
            Path root = Path.of(arguments[0]);
            KeyLocks.run(root.resolve(".work"), KEY, () -> {
                System.out.println("locked");
                System.in.readAllBytes();
                Files.writeString(root.resolve(KEY), "theirs");
            });
        }
    }
}
