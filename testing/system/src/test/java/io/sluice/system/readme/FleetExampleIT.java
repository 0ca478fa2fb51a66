/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.clients.Installed;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command of examples/fleet, and its two pages in headless Chromium. */
@Tag("browser")
class FleetExampleIT {
    private static final int TRUCKS = 200;
    private static final int CHECKS = 7;

    @Test
    void thePagesAgreeWithWhatWasAcknowledged(@TempDir Path folder) throws Exception {
        NewUser user = new NewUser(folder);
        try {
            // Given
            user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
            user.export(
                    "NODE_PATH",
                    Installed.folder("browser").resolve("node_modules").toString());
            Terminal fleet = user.type("examples/fleet/run --port 0 --per-connection 7 --trucks " + TRUCKS);
            fleet.awaitOutput(Pattern.compile("A customer: +http"));

            // When
            Path images = Path.of(System.getProperty("sluice.images", "target/images"));
            Terminal browser = user.type("node '%s' data/fleet %d '%s'"
                    .formatted(Installed.program("browser/fleet.cjs"), TRUCKS, images.toAbsolutePath()));
            browser.awaitEnd();

            // Then
            assertThat(browser.screen().lines()).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
            assertThat(fleet.screen()).contains("\"unacknowledged\":0,\"resent\":0,", "\"complete\":true");
            assertThat(check(user, "")).contains("all agree", "the log has 0 more");
            assertThat(check(user, "--seed 2 --page /dev/null || echo failed"))
                    .contains("log: ", "page: " + TRUCKS + " differences", "failed");
        } finally {
            user.close();
        }
    }

    private static String check(NewUser user, String options) throws Exception {
        Terminal check = user.type(". data/fleet/env && examples/fleet/launch Check " + options);
        check.awaitEnd();
        return check.screen();
    }
}
