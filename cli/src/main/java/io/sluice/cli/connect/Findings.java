/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Output;
import java.util.ArrayList;
import java.util.List;

/** What the overview says against a connector that may well be running, as lines for people. */
final class Findings {
    private Findings() {}

    static List<String> of(JsonNode connector) {
        List<String> lines = new ArrayList<>(refusals(connector));
        if (connector.path("refused").asLong() > 0) {
            lines.add(
                    "correct the cause and run sluice connect redeliver, or give them up with sluice connect dismiss");
        }
        if (connector.path("dropped").asLong() > 0) {
            lines.add(
                    "dropped " + plural(connector.path("dropped").asLong(), "record")
                            + " without a dead letter; set errors.tolerance=none, or give a sink a dead-letter topic that takes them");
        }
        String slot = connector.at("/slot/state").asText();
        if (slot.equals("lost")) {
            lines.add(
                    "its replication slot is lost, and so are changes; drop the slot, and reset the connector's offsets");
        } else if (slot.equals("behind")) {
            lines.add("its replication slot holds back "
                    + (connector.at("/slot/retainedBytes").asLong() >> 20)
                    + " MiB of the database's log; let the connector run, with a heartbeat if its tables are quiet");
        }
        connector.path("warnings").forEach(warning -> lines.add(warning.asText()));
        return lines;
    }

    static List<String> refusals(JsonNode connector) {
        long refused = connector.path("refused").asLong();
        if (refused > 0 && connector.path("refusals").isEmpty()) {
            return List.of(plural(refused, "refused record")
                    + "; the reasons need DESCRIBE_CONFIGS on the cluster, and READ on the dead-letter topic");
        }
        return connector
                .path("refusals")
                .valueStream()
                .map(one -> plural(one.path("records").asLong(), "refused record")
                        + (one.hasNonNull("topic") ? " of " + one.get("topic").asText() : "")
                        + (one.hasNonNull("reason") ? ". " + one.get("reason").asText() : ""))
                .toList();
    }

    /** For a sink that will read its topics again, and so delivers its refused records by itself. */
    static void warnOfOldRefusals(JsonNode connector, Output output) {
        if (connector.path("refused").asLong() > 0) {
            output.warn(
                    "the dead-letter topic keeps "
                            + plural(connector.path("refused").asLong(), "record")
                            + "; if a sink reads them again, dismiss them, because a redelivery would double rows without a key");
        }
    }
}
