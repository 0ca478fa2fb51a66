/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import io.sluice.system.broker.JvmOptions;
import io.sluice.testing.Checkout;
import io.sluice.testing.ReservedPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/guides/backups.md, on ports of its own. */
@Tag("slow")
class BackupsGuideIT {
    private NewUser user;

    @AfterEach
    void close() throws Exception {
        user.close();
    }

    @Test
    void aBackupIsRehearsedOnACopyAndThenRestored(@TempDir Path folder) throws Exception {
        // Given
        String kafka = "127.0.0.1:" + ReservedPorts.next();
        String options = "--kafka " + kafka + " --http 127.0.0.1:" + ReservedPorts.next()
                + " -D sluice.backup.pause.max.ms=20000";
        String guide = Files.readString(Checkout.file("docs/guides/backups.md"))
                .replace("127.0.0.1:9192", "127.0.0.1:" + ReservedPorts.next())
                .replace("start --config", "start " + options + " --config");
        int loss = guide.indexOf("## Restore a lost cluster");
        user = new NewUser(folder);
        user.export("SLUICE_BOOTSTRAP", kafka);
        user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
        user.followOnline(Step.of(guide.substring(0, loss)));
        user.stop("--data rehearsal");
        user.stop("sluice start");

        // When and then
        user.followOnline(Step.of(guide.substring(loss)));
    }
}
