/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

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
        try {
            for (Step step : steps) {
                user.follow(step);
            }
        } finally {
            user.close();
        }
    }
}
