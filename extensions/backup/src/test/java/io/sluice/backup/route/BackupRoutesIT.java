/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.route;

import static io.sluice.http.testing.Web.json;
import static io.sluice.http.testing.Web.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.testing.Web;
import io.sluice.testing.LogLines;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupRoutesIT {
    private static final String PATH = "/v1/backups";

    private static Web web;

    @BeforeAll
    static void start(@TempDir Path data, @TempDir Path store) throws Exception {
        web = Web.start(data, Map.of("sluice.tier.store", store.toString(), "sluice.backup.pause.max.ms", "20000"));
        succeed("POST", "", "{'name': 'kept'}");
    }

    @AfterAll
    static void stop() {
        web.close();
    }

    @Test
    void eachJobIsAuditedAlsoIfItsBackupIsNamedLikeARoute() throws Exception {
        try (LogLines audit = new LogLines("sluice.audit")) {
            // Given
            JsonNode created = succeed("POST", "", "{'name': 'jobs'}").get("backup");
            assertThat(succeed("POST", "/verify", "{'name': 'jobs'}").get("backup"))
                    .isEqualTo(created);
            assertThat(json(web.get(PATH), 200).at("/backups/1")).isEqualTo(created);

            // When
            succeed("DELETE", "/jobs", "");

            // Then
            assertThat(json(web.get(PATH), 200).findValuesAsText("name")).containsExactly("kept");
            assertThat(audit.containing("the backup jobs")).hasSize(3);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST   | ''        | {"name": "kept"}    | 409 | backup-refused
            POST   | ''        | {"name": "../up"}   | 400 | bad-parameter
            POST   | ''        | {"name": 7}         | 400 | bad-body
            POST   | /verify   | {"name": "missing"} | 404 | unknown-backup
            DELETE | /missing  | ''                  | 404 | unknown-backup
            GET    | /jobs/1-0 | ''                  | 404 | unknown-backup
            """)
    void aRefusalHasItsKind(String method, String path, String body, int status, String kind) throws Exception {
        // On a slow machine a job is accepted before the store has answered, and fails later.
        var response = await().until(
                        () -> web.send(method, PATH + path, body),
                        one -> one.statusCode() != 202 && !one.body().contains("is running"));

        problem(response, status, kind);
    }

    private static JsonNode succeed(String method, String path, String body) throws Exception {
        String id = json(web.send(method, PATH + path, body.replace('\'', '"')), 202)
                .get("id")
                .asText();
        JsonNode job = await().until(
                        () -> json(web.get(PATH + "/jobs/" + id), 200),
                        now -> !now.get("state").asText().equals("running"));
        assertThat(job.get("state").asText()).as("%s", job).isEqualTo("succeeded");
        return job;
    }
}
