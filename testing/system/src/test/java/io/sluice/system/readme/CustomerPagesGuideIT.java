/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.clients.Installed;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/guides/customer-pages.md, and its example in headless Chromium. */
@Tag("browser")
class CustomerPagesGuideIT {
    private static final String GUIDE = "docs/guides/customer-pages.md";
    private static final int CHECKS = 5;

    @Test
    void twoCustomersSeeTheirOwnOrders(@TempDir Path folder) throws Exception {
        NewUser user = new NewUser(folder);
        try {
            // Given
            List<Step> steps = Step.of(read(GUIDE));
            assertThat(steps).hasSize(4);
            user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
            user.export(
                    "NODE_PATH",
                    Installed.folder("browser").resolve("node_modules").toString());
            user.export("CHANGE", steps.get(3).commands());
            user.follow(steps.get(0));
            user.type(steps.get(1).commands()).awaitEnd();
            user.follow(steps.get(2));

            // When
            Terminal browser = user.type("node '%s' '%s' \"$CHANGE\""
                    .formatted(
                            Installed.program("browser/shop.cjs"),
                            Path.of("target/shop.png").toAbsolutePath()));
            browser.awaitEnd();

            // Then
            assertThat(browser.screen().lines()).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
            assertThat(user.terminal("./sluice start").screen())
                    .contains("GET /v1/topics with a grant for ann")
                    .doesNotContain("sluice-grant.");
        } finally {
            user.close();
        }
    }

    @Test
    void theGuideShowsTheCodeOfTheExample() throws IOException {
        String example = read("examples/shop/server.mjs") + read("examples/shop/index.html");

        assertThat(Pattern.compile("(?s)```js\n(.*?)```").matcher(read(GUIDE)).results())
                .isNotEmpty()
                .allSatisfy(block -> assertThat(example).containsIgnoringWhitespaces(block.group(1)));
    }

    private static String read(String file) throws IOException {
        return Files.readString(Checkout.file(file));
    }
}
