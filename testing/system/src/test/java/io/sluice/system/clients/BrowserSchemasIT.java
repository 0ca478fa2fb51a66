/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page Schemas and decoded records in headless Chromium, with logins and behind a path prefix. */
@Tag("browser")
@Timeout(420)
class BrowserSchemasIT {
    private static final int CHECKS = 17;

    @Test
    void usersManageSchemasAndReadDecodedRecords(@TempDir Path data) throws Exception {
        // Given
        Path config = Files.writeString(data.resolve("broker.properties"), """
                listeners=PLAINTEXT://127.0.0.1:0
                sluice.http.listen=http://127.0.0.1:0
                sluice.http.authentication=basic
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:admin;User:ANONYMOUS
                """);
        try (SluiceProcess node =
                        SluiceProcess.in(data.resolve("node")).config(config).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            BrowserSecurityIT.prepare(admin);

            // When
            Command.Result result = BrowserConsoleIT.browser("schemas.cjs", node.http(), BrowserConsoleIT.images())
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
        }
    }
}
