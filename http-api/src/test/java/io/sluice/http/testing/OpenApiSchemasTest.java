/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.http.route.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenApiSchemasTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/v1/cluster | 200 | {\"id\": \"a\"}                               | 'nodes'",
                "/v1/cluster | 200 | {\"id\": 1, \"nodes\": 1}                     | /id",
                "/v1/cluster | 200 | {\"id\": \"a\", \"nodes\": 1, \"colour\": 1}  | colour",
                "/v1/cluster | 201 | {\"id\": \"a\", \"nodes\": 1}                 | status 201",
                "/v1/nothing | 200 | {}                                            | /v1/nothing",
            })
    void aResponseThatDiffersFromTheFileIsFound(String path, int status, String body, String message) {
        assertThatThrownBy(() -> OpenApiSchemas.assertDescribes(
                        "GET", path, status, "application/json", Json.MAPPER.readTree(body)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(message);
    }
}
