/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.sql.type.RowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The part of JSONPath that selects one value: {@code $}, then any of {@code .name}, {@code [0]}, {@code ["name"]}. */
record JsonPath(List<JsonPointer> steps) {
    private static final Pattern STEP = Pattern.compile("\\.?\\[(?:\"([^\"]*)\"|'([^']*)'|([^\\]]+))]|\\.([^.\\[]+)");

    static JsonPath parse(String path) {
        List<JsonPointer> steps = new ArrayList<>();
        Matcher step = STEP.matcher(path);
        int at = 1;
        while (at < path.length() && step.region(at, path.length()).lookingAt()) {
            String name = Stream.of(step.group(1), step.group(2), step.group(3), step.group(4))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow();
            // a step of a pointer is an index in an array and a name in an object
            steps.add(JsonPointer.compile("/" + name.replace("~", "~0").replace("/", "~1")));
            at = step.end();
        }
        if (!path.startsWith("$") || at < path.length()) {
            throw new RowException(RowException.quote(path) + " is no JSON path. Write it as in $.items[0].name");
        }
        return new JsonPath(steps);
    }

    /** The missing node if there is no such value. */
    JsonNode find(JsonNode root) {
        JsonNode node = root;
        for (JsonPointer step : steps) {
            node = node.at(step);
        }
        return node;
    }
}
