/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeProtectionTest {
    @Test
    void openPortsAndDifferentAuthorizersAreReported() {
        assertThat(NodeProtection.warnings(List.of(node(1, true, ""), node(2, false, "open to the network"))))
                .containsExactly(
                        "node 2 is open to the network",
                        "ACLs are not enforced on node 2: set the same authorizer.class.name on all nodes");
    }

    @Test
    void theDefaultsCauseNoWarning() {
        assertThat(NodeProtection.warnings(List.of(node(1, false, ""), node(2, false, ""))))
                .isEmpty();
    }

    private static NodeProtection node(int id, boolean authorizer, String exposure) {
        return new NodeProtection(id, "", "", false, authorizer, "", exposure);
    }
}
