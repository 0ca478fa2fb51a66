/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellWordsTest {
    @Test
    void theProgramIsNamedSoThatTheShellFindsThisOne(@TempDir Path folder) throws IOException {
        Path root = folder.toRealPath();
        Path checkout = root.resolve("checkout");
        Path home = checkout.resolve("deploy/target/sluice-1");
        Path launcher = script(home.resolve("bin/sluice"));
        script(checkout.resolve("sluice"));
        script(root.resolve("other/sluice"));
        Files.createSymbolicLink(Files.createDirectory(root.resolve("bin")).resolve("sluice"), launcher);
        String bin = root.resolve("bin").toString();
        String other = root.resolve("other").toString();

        assertThat(ShellWords.program(home, other, checkout)).isEqualTo("./sluice");
        assertThat(ShellWords.program(home, bin + ":" + other, root)).isEqualTo("sluice");
        assertThat(ShellWords.program(home, other + ":" + bin, home)).isEqualTo("bin/sluice");
        assertThat(ShellWords.program(home, other, root.resolve("other"))).isEqualTo(ShellWords.quoted(launcher));
    }

    @Test
    void aPathIsOneWord() {
        assertThat(ShellWords.quoted(Path.of("secure/ca.pem"))).isEqualTo("secure/ca.pem");
        assertThat(ShellWords.quoted(Path.of("ann's files/ca.pem"))).isEqualTo("'ann'\\''s files/ca.pem'");
    }

    private static Path script(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        assertThat(Files.createFile(file).toFile().setExecutable(true)).isTrue();
        return file;
    }
}
