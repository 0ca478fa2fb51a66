/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import java.util.Map;
import java.util.function.Consumer;

/** What has become of the letters of one redelivery. */
final class Progress {
    long delivered;
    long superseded;
    long pending;
    long refused;

    private final Consumer<Map<String, Long>> checkpoint;

    Progress(Consumer<Map<String, Long>> checkpoint) {
        this.checkpoint = checkpoint;
    }

    /** Throws if the connector is no longer stopped. */
    void report() {
        checkpoint.accept(
                Map.of("delivered", delivered, "superseded", superseded, "pending", pending, "refused", refused));
    }
}
