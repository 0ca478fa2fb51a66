/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledConnectorsTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path home;

    @Test
    void afterAnUpgradeOnlyOldCopiesAreReplaced() throws IOException {
        write("lib/connect/sluice-connectors.jar", "new");
        write("plugins/mongodb/sluice-connectors.jar", "new");
        Path old = write("plugins/jdbc/sluice-connectors.jar", "old");
        Path driver = write("plugins/jdbc/driver.jar", "driver");
        Path unfinished = write("plugins/.install/new/sluice-connectors.jar", "ha");

        BundledConnectors.update(home, home.resolve("plugins"), warnings::add);

        assertThat(old).hasContent("new");
        assertThat(driver).hasContent("driver");
        assertThat(unfinished).hasContent("ha");
        assertThat(warnings).singleElement().asString().contains("plugin jdbc now has");
    }

    @Test
    void aCopyThatCannotBeReplacedIsNamed() throws IOException {
        write("lib/connect/sluice-connectors.jar", "new");
        Path old = write("plugins/jdbc/sluice-connectors.jar", "old");
        write("plugins/jdbc/.sluice-connectors.jar.new/obstacle", "even for root");

        BundledConnectors.update(home, home.resolve("plugins"), warnings::add);

        assertThat(old).hasContent("old");
        assertThat(warnings).singleElement().asString().contains("plugin jdbc", "another version", "connect install");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        return Files.writeString(home.resolve(name), text);
    }
}
