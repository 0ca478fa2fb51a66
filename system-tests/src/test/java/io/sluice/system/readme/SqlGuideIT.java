/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/guides/sql.md from top to bottom. {@link ReadmeIT} has a shorter example. */
@Tag("soak")
@Tag("sql")
class SqlGuideIT {
    @Test
    void itsCommandsDoWhatItShows(@TempDir Path folder) throws Exception {
        List<Step> steps = Step.of(Files.readString(Path.of("..", "docs", "guides", "sql.md")));
        assertThat(steps).isNotEmpty();
        NewUser user = new NewUser(folder);
        try {
            user.follow(new Step("./sluice start", true, "Sluice ... ready"));

            for (Step step : steps) {
                user.follow(step);
            }
        } finally {
            user.close();
        }
    }
}
