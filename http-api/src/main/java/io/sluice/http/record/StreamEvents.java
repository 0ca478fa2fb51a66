/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Set;

/** Recognizes the lines of a saved stream that are not records, so that an import can pass over them. */
public final class StreamEvents {
    private static final String EVENT = "event";

    private static final Map<String, Set<String>> MEMBERS = Map.of(
            "subscribed", Set.of(EVENT, "positions"),
            "progress", Set.of(EVENT, "positions"),
            "snapshot", Set.of(EVENT, "positions"),
            "caught_up", Set.of(EVENT, "positions"),
            "gap", Set.of(EVENT, "topic", "partition", "from", "to", "reason"));

    private StreamEvents() {}

    /** Whether it only tells where the stream was. All members must match: somebody's own JSON may have an {@code event} too, and must not vanish. */
    public static boolean isPosition(JsonNode line) {
        Set<String> members = MEMBERS.get(line.path(EVENT).asText());
        return members != null
                && members.size() == line.size()
                && members.stream().allMatch(line::has);
    }

    /** Whether it tells why the stream broke off. */
    public static boolean isProblem(JsonNode line) {
        return line.path(EVENT).asText().equals("problem") && line.has("detail");
    }
}
