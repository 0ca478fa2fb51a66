/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.route.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResponseFilterTest {
    @Test
    void aLoginThatFailsTheValidationShowsItsErrorButNotItsValue() throws Exception {
        JsonNode result = Json.MAPPER.readTree("""
                {"configs": [{"value": {"name": "jaas", "value": "hunter2", "errors": ["too long"]}}]}""");

        ResponseFilter.hideValidated(result, Map.of("jaas", "${login:AAAA}"));

        assertThat(result.toString()).contains("too long", "[hidden]").doesNotContain("hunter2");
    }
}
