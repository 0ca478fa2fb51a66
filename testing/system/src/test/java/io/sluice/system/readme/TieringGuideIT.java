/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.JvmOptions;
import io.sluice.testing.Checkout;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.SeaweedFs;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/guides/tiering.md up to a restore, with a folder and with a real S3 server, on ports of its own. */
@Tag("slow")
class TieringGuideIT {
    @TempDir
    private Path folder;

    private NewUser user;
    private String guide;

    @BeforeEach
    void open() throws Exception {
        List<Integer> ports = ReservedPorts.next(2);
        String addresses = " --kafka 127.0.0.1:" + ports.get(0) + " --http 127.0.0.1:" + ports.get(1);
        guide = Files.readString(Checkout.file("docs/guides/tiering.md"))
                .replace("./sluice start", "./sluice start" + addresses);
        user = new NewUser(folder);
        user.export("SLUICE_BOOTSTRAP", "127.0.0.1:" + ports.get(0));
        user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE + " -Daws.disableEc2Metadata=true");
    }

    @AfterEach
    void close() throws Exception {
        user.close();
    }

    @Test
    void aLostNodeComesBackFromTheFolder() throws Exception {
        // Given
        follow("## Start with a folder", "## Restore");
        await().until(() -> Files.exists(folder.resolve("history/" + backupKey())));
        user.stop("sluice start");

        // When and then
        follow("## Restore", "## Use a bucket");
    }

    @Test
    void aLostNodeComesBackFromTheBucket(@TempDir Path storage) throws Exception {
        try (SeaweedFs s3 = new SeaweedFs(storage)) {
            // Given
            guide = guide.replace("s3://archive/", "s3://" + SeaweedFs.BUCKET + "/")
                    .replace("https://s3.example.com", s3.endpoint())
                    .replace("ACCESS_KEY", SeaweedFs.ACCESS_KEY)
                    .replace("SECRET_KEY", SeaweedFs.SECRET_KEY);
            follow("## Use a bucket", "## Grant permissions");
            follow("<!-- keeps running -->", "## Restore");
            await().until(() -> s3.has("sluice/" + backupKey()));
            user.stop("sluice start");

            // When and then
            follow("## Restore", "## Use a bucket");
        }
    }

    private String backupKey() throws Exception {
        Properties node = new Properties();
        node.load(new StringReader(Files.readString(folder.resolve("data/node.properties"))));
        return node.getProperty("cluster.id") + "/backup/metadata";
    }

    private void follow(String from, String to) throws Exception {
        user.followOnline(Step.of(guide.substring(guide.indexOf(from), guide.indexOf(to))));
    }
}
