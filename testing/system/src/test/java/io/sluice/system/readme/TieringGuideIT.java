/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.Checkout;
import io.sluice.testing.QuickJvm;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.SeaweedFs;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/guides/tiering.md from an empty bucket to a restore, with a real S3 server and ports of its own. */
@Tag("slow")
class TieringGuideIT {
    @Test
    void aLostNodeComesBackFromTheBucket(@TempDir Path folder, @TempDir Path storage) throws Exception {
        List<Integer> ports = ReservedPorts.next(2);
        String addresses = " --kafka 127.0.0.1:" + ports.get(0) + " --http 127.0.0.1:" + ports.get(1);
        NewUser user = new NewUser(folder);
        try (SeaweedFs s3 = new SeaweedFs(storage)) {
            String guide = Files.readString(Checkout.file("docs/guides/tiering.md"))
                    .replace("s3://archive/", "s3://" + SeaweedFs.BUCKET + "/")
                    .replace("https://s3.example.com", s3.endpoint())
                    .replace("ACCESS_KEY", SeaweedFs.ACCESS_KEY)
                    .replace("SECRET_KEY", SeaweedFs.SECRET_KEY)
                    .replace("./sluice start", "./sluice start" + addresses);
            user.export("SLUICE_BOOTSTRAP", "127.0.0.1:" + ports.get(0));
            user.export("SLUICE_JAVA_OPTS", QuickJvm.OPTIONS + " -Daws.disableEc2Metadata=true");
            int restore = guide.indexOf("## Restore");

            // Given
            follow(user, guide.substring(0, restore));
            Properties node = new Properties();
            node.load(new StringReader(Files.readString(folder.resolve("data/node.properties"))));
            await().until(() -> s3.has("sluice/" + node.getProperty("cluster.id") + "/backup/metadata"));
            user.stop("sluice start");

            // When and then
            follow(user, guide.substring(restore));
        } finally {
            user.close();
        }
    }

    private static void follow(NewUser user, String part) throws Exception {
        List<Step> steps = Step.of(part);
        assertThat(steps).hasSizeGreaterThan(1);
        for (Step step : steps) {
            Terminal terminal = user.typeOnline(step.commands());
            if (step.keepsRunning()) {
                terminal.awaitOutput(step.shown());
            } else {
                terminal.awaitEnd();
                assertThat(terminal.screen()).as(step.commands()).matches(step.shown());
            }
        }
    }
}
