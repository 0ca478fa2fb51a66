/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.testing.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/guides/sql.md from top to bottom, and then a case on the same node. */
@Tag("slow")
class SqlGuideIT {
    @Test
    void itsCommandsDoWhatItShows(@TempDir Path folder) throws Exception {
        String guide = Files.readString(Checkout.file("docs/guides/sql.md"));
        List<Step> steps = Step.of(guide);
        assertThat(steps).isNotEmpty();
        NewUser user = new NewUser(folder);
        try {
            user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
            String start = "./sluice start -D 'sluice.sql.java.options=" + JvmOptions.SQL + "'";
            user.follow(new Step(start, true, "Sluice ... ready"));

            for (Step step : steps) {
                user.follow(step);
            }

            user.follow(Step.of(Files.readString(Checkout.file("docs/reference/sql-tests.md")))
                    .get(0));
            String test = "./sluice sql test sales.json --bootstrap 127.0.0.1:9092";
            user.follow(new Step(
                    test + "\n./sluice topics create orders",
                    false,
                    "PASS ...\n1 passed, 0 failed\ncreated orders...\n"));
            user.follow(new Step(
                    test + " || true",
                    false,
                    "FAIL ...: The topic orders exists already on this cluster\n0 passed, 1 failed\n"));

            user.serveExamples();
            user.browse("count.html", guide)
                    .awaitOutput(Pattern.compile("2 greetings, the longest has 11 characters\n"));
        } finally {
            user.close();
        }
    }
}
