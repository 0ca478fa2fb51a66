/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What scripts see when something is wrong. The guide's test covers the commands that succeed. */
@Isolated
class BackupCommandIT {
    @Test
    void aDamagedBackupFailsItsVerificationAndIsListedAsDamaged(@TempDir Path data, @TempDir Path store)
            throws Exception {
        try (SluiceBroker broker = SluiceBroker.builder()
                .dataDirectory(data)
                .config("sluice.tier.store", store.toString())
                .config("sluice.backup.pause.max.ms", "20000")
                .start()) {
            // Given
            Cli cli = new Cli(broker.bootstrap());
            Cli.succeeded(cli.run("original\n", "produce", "orders", "--timeout=90"));
            cli.out("backup", "create", "--timeout=90");
            replaceInFiles(store, "original", "modified");

            // When
            Cli.Said verify = cli.run("", "backup", "verify", "--json", "--timeout=90");

            // Then
            assertThat(verify.exitCode()).as("%s", verify).isEqualTo(1);
            assertThat(verify.out()).contains("\"state\" : \"damaged\"");
            assertThat(verify.err()).contains("orders", "is damaged");
            assertThat(cli.out("backup", "list", "--timeout=90")).containsPattern("T\\d{6}Z .* damaged\n");
        }
    }

    @Test
    void aWrongCallIsRefusedBeforeItConnects() {
        Cli cli = new Cli("127.0.0.1:" + ReservedPorts.next());

        assertThat(cli.run("", "backup", "create", "tiered").exitCode()).isEqualTo(2);
        assertThat(cli.run("", "backup", "delete", "a/b", "--yes").exitCode()).isEqualTo(2);
        assertThat(cli.run("", "backup", "delete", "monday").err()).contains("add --yes");
    }

    private static void replaceInFiles(Path folder, String text, String replacement) throws IOException {
        Path backups;
        try (Stream<Path> clusters = Files.list(folder)) {
            backups = clusters.map(cluster -> cluster.resolve("backups"))
                    .filter(Files::isDirectory)
                    .findFirst()
                    .orElseThrow();
        }
        try (Stream<Path> files = Files.walk(backups)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (content.contains(text)) {
                    Files.writeString(file, content.replace(text, replacement), StandardCharsets.ISO_8859_1);
                }
            }
        }
    }
}
