/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerCallsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "shop;old"})
    void aNameThatTheWorkerWouldReadAsAnotherPathIsRefused(String name) {
        assertThatThrownBy(() -> WorkerCalls.uri(List.of("connectors", name, "status")))
                .hasMessageContaining("can't be a part of a path");
    }
}
