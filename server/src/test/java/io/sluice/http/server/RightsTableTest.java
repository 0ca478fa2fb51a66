/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The table in the documentation is generated from the rights that the routes declare. */
class RightsTableTest {
    @Test
    void theDocumentationListsTheRightOfEveryRoute() throws Exception {
        String table = OpenApiTest.endpoints().stream()
                .map(endpoint ->
                        "| `" + endpoint.name() + "` | " + endpoint.right().description()
                                + (endpoint.right().acceptsGrant() ? "; or a [grant](grants.md)" : "") + " |\n")
                .collect(Collectors.joining("", "| route | needs |\n|---|---|\n", ""));

        assertThat(Files.readString(Path.of("..", "docs", "reference", "rights.md")) + "\n")
                .withFailMessage("Replace the table of routes in docs/reference/rights.md with:%n%s", table)
                .contains(table + "\n");
    }
}
