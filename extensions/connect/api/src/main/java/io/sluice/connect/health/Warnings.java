/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** The warnings in an element of {@link ConnectorHealth#ofWorker}. */
public final class Warnings {
    private Warnings() {}

    public static Stream<String> all(JsonNode report) {
        return report.path("warnings").valueStream().map(line -> line.asText().replaceAll("\\p{Cc}", " "));
    }

    /** Those about what is wrong now. The others are notes, which can last as long as a table's columns. */
    public static Stream<String> faults(JsonNode report) {
        return all(report)
                .limit(report.path("warnings").size() - report.path("notes").asLong());
    }
}
