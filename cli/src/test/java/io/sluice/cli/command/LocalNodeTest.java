/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class LocalNodeTest {
    private static final String ARCHIVE = "opt/sluice";
    private static final String DEBIAN = "usr/share/sluice";

    @TempDir
    private Path root;

    private Map<String, String> environment = Map.of();

    @Test
    void withoutOptionsItIsTheFolderOfAPlainStart() throws IOException {
        write("etc/sluice/sluice.properties", "log.dirs=/elsewhere");

        LocalNode.Folders folders = find(ARCHIVE);

        assertThat(folders.plugins()).isEqualTo(root.resolve("here/data/connect/plugins"));
        assertThat(folders.isUnused()).isTrue();
    }

    @Test
    void theOptionsOfStartApplyInItsOrder() throws IOException {
        String config = write("node.properties", "\uFEFFlog.dirs=first\r\n");

        assertThat(find(ARCHIVE, "--config", config).data()).isEqualTo(root.resolve("here/first"));
        assertThat(find(ARCHIVE, "--config", config, "-D", "log.dirs=second").data())
                .isEqualTo(root.resolve("here/second"));
        assertThat(find(ARCHIVE, "--data", "third", "-D", "log.dirs=second").data())
                .isEqualTo(root.resolve("here/third"));
    }

    @Test
    void aSettingMovesThePlugins() {
        LocalNode.Folders folders = find(ARCHIVE, "-D", "sluice.connect.plugin.path=shared");

        assertThat(folders.plugins()).isEqualTo(root.resolve("here/shared"));
        assertThat(folders.isUnused()).isFalse();
    }

    @Test
    void theDebianPackageMeansItsService() throws IOException {
        write("etc/sluice/sluice.properties", "log.dirs=relative");

        assertThat(find(DEBIAN).plugins()).isEqualTo(root.resolve("var/lib/sluice/relative/connect/plugins"));
    }

    @Test
    void aNodeThatWasStartedByHandComesBeforeTheService() throws IOException {
        write("etc/sluice/sluice.properties", "log.dirs=/elsewhere");
        write("here/data/node.properties", "");

        LocalNode.Folders folders = find(DEBIAN);

        assertThat(folders.data()).isEqualTo(root.resolve("here/data"));
        assertThat(folders.isUnused()).isFalse();
    }

    @Test
    void aRunningContainerTellsItsFolder() throws IOException {
        Path link = root.resolve("link");
        environment = Map.of("SLUICE_DATA_LINK", link.toString());
        assertThat(find(ARCHIVE).data()).isEqualTo(root.resolve("here/data"));

        Files.createSymbolicLink(link, root.resolve("volume"));

        assertThat(find(ARCHIVE).data()).isEqualTo(root.resolve("volume"));
    }

    @Test
    void onlyWrongFoldersAreRefused() throws IOException {
        String config = write(
                "node.properties",
                "sluice.cluster.voters=7,8,9\nsluice.cluster.tls=true\ninter.broker.listener.name=SASL_SSL\n");

        assertThat(find(ARCHIVE, "--config", config).data()).isEqualTo(root.resolve("here/data"));
        assertThatThrownBy(() -> find(ARCHIVE, "-D", "log.dirs=")).hasMessageContaining("must name a directory");
    }

    private LocalNode.Folders find(String home, String... options) {
        return CommandLine.populateCommand(new LocalNode(), options)
                .folders(root, root.resolve("here"), root.resolve(home), environment);
    }

    private String write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text).toString();
    }
}
