/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.testing.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/guides/security.md, from top to bottom. */
class SecurityPageIT {
    @Test
    @Tag("slow")
    void itsCommandsDoWhatItShows(@TempDir Path folder) throws Exception {
        List<Step> steps = Step.of(Files.readString(Checkout.file("docs/guides/security.md")));
        assertThat(steps).isNotEmpty();
        NewUser user = new NewUser(folder);
        user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
        try {
            // Given: a node that has run without security
            user.follow(new Step("./sluice start", true, "Sluice ... ready"));
            user.type("echo kept | ./sluice produce greetings").awaitEnd();
            user.stop("./sluice start");

            // When
            for (Step step : steps) {
                user.follow(step);
            }

            // Then: the commands that init has printed work, and the record is still there
            List<String> printed = user.terminal("security init")
                    .screen()
                    .lines()
                    .filter(line -> line.startsWith("  "))
                    .map(String::strip)
                    .toList();
            assertThat(steps.get(1).commands()).isEqualTo(printed.get(0) + "\n");
            user.type(printed.get(1)).awaitEnd();
            user.type("curl -sS --fail --cacert secure/ca.pem -u admin:$(cat secure/admin.password)"
                            + " https://localhost:8080/v1/topics/greetings")
                    .awaitEnd();
            user.type("curl -sS --fail --cacert secure/ca.pem https://localhost:8080/console/main.js -o main.js")
                    .awaitEnd();
            String login = " --client-config secure/client.properties";
            user.follow(new Step("./sluice consume greetings" + login, false, "kept\n"));
            user.follow(new Step("./sluice connect list" + login, false, "no connectors yet...\n"));
        } finally {
            user.close();
        }
    }
}
