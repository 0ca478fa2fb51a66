/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.console;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.sluice.http.openapi.OpenApiRoutes;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Json;
import io.sluice.http.route.Right;
import io.sluice.testing.Checkout;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsoleRoutesTest {
    private final ConsoleRoutes console = new ConsoleRoutes();

    @Test
    void thePageNeedsNeitherALoginNorAReadyNode() {
        assertThat(console.endpoints()).extracting(Endpoint::right).containsOnly(Right.OPEN);
        assertThat(console.needsReadyNode()).isFalse();
    }

    @Test
    void everyRouteIsInTheOpenApiFileAndNothingElse() throws Exception {
        JsonNode without = Json.MAPPER.readTree(new OpenApiRoutes(List.of()).file());
        JsonNode file = Json.MAPPER.readTree(new OpenApiRoutes(List.of(console)).file());

        assertThat(file.findValuesAsText("operationId"))
                .hasSize(without.findValues("operationId").size()
                        + console.endpoints().size())
                .doesNotHaveDuplicates();
        for (Endpoint endpoint : console.endpoints()) {
            JsonNode operation =
                    file.path("paths").path(endpoint.path().toString()).path("get");
            assertThat(operation.path("parameters").findValuesAsText("name"))
                    .containsExactlyElementsOf(endpoint.path().variables());
            assertThat(operation.findValuesAsText("$ref")).containsExactly("#/components/schemas/Problem");
        }
    }

    @Test
    void theManualNamesEveryRoute() throws Exception {
        for (String name : List.of("http.md", "rights.md")) {
            String page = Files.readString(Checkout.file("docs/reference/" + name));

            assertThat(console.endpoints()).as(name).allMatch(endpoint -> page.contains("`" + endpoint.name() + "`"));
        }
    }

    @Test
    void theConsoleKnowsNeitherTheServerNorTheNode() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.sluice.http.server..",
                        "io.sluice.node..",
                        "io.sluice.cluster..",
                        "io.sluice.actors..",
                        "akka.cluster..")
                .check(new ClassFileImporter().importClasses(ConsoleRoutes.class.getNestMembers()));
    }
}
