/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.testing.Checkout;
import io.sluice.testing.Requirement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/guides/mqtt.md, from top to bottom. Commands whose output it does not show only have to succeed. */
@Tag("clients")
class MqttGuideIT {
    @Test
    void trucksReachAPageGetCommandsAndAreConfinedToTheirTopics(@TempDir Path folder) throws Exception {
        Requirement.NODE.check();
        Requirement.check("mosquitto-clients", Requirement.succeeds("sh", "-c", "command -v mosquitto_pub"));
        String guide = Files.readString(Checkout.file("docs/guides/mqtt.md"));
        String[] parts = guide.split("with Ctrl-C|The next position", -1);
        assertThat(parts).hasSize(4);
        NewUser user = new NewUser(folder);
        try {
            // Given
            user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
            follow(user, parts[0]);
            user.terminal("http.server").awaitOutput(Pattern.compile("Serving HTTP"));
            Terminal page = user.browse("trucks.html", guide);
            page.awaitOutput(Pattern.compile("trucks/17/position: 52.52,13.40\n"));

            // When
            follow(user, parts[1]);

            // Then
            page.awaitOutput(Pattern.compile("trucks/17/position: 52.53,13.41\n"));
            user.stop("trucks.html");
            user.stop("./sluice start");
            follow(user, parts[2]);
            user.stop("./sluice start");
            follow(user, parts[3]);
        } finally {
            user.close();
        }
    }

    private static void follow(NewUser user, String part) throws Exception {
        for (Step step : Step.of(part)) {
            if (step.output().isEmpty() && !step.keepsRunning()) {
                user.type(step.commands()).awaitEnd();
            } else {
                user.follow(step);
            }
        }
    }
}
