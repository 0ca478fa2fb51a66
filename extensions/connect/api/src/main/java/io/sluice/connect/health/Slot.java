/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The replication slot of a source.
 *
 * @param state {@code ok}, {@code behind} if it holds back more than the limit, or {@code lost}
 */
public record Slot(String name, long retainedBytes, String state) {
    public static final String LIMIT = "sluice.connect.slot.warn.bytes";

    /** @param report an element of {@link ConnectorHealth#ofWorker} */
    public static Optional<Slot> of(JsonNode report, long limitBytes) {
        long bytes = report.path("slotRetainedBytes").asLong();
        String state = report.path("slotLost").asBoolean() ? "lost" : bytes > limitBytes ? "behind" : "ok";
        return Optional.ofNullable(report.path("slot").textValue()).map(name -> new Slot(name, bytes, state));
    }
}
