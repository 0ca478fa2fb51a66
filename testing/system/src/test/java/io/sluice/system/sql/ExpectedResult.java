/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.testing.oracle.Batch;
import io.sluice.testing.oracle.Data;
import io.sluice.testing.oracle.Query;
import java.math.MathContext;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the batch oracle gives for a scenario. */
record ExpectedResult(List<JsonNode> rows, Map<String, Integer> droppedBy) {
    private static final int EXAMPLES = 4;
    private static final MathContext PRECISION = new MathContext(14);

    static ExpectedResult of(Query query, ScenarioInput input) throws SQLException {
        int keyless = input.dropped("no_key").rows().size();
        for (String from : query.keyless()) {
            keyless += count(from, input.kept());
        }
        Data late = input.dropped("late");
        Map<String, Integer> droppedBy = new TreeMap<>(Map.of(
                "no_key",
                keyless,
                "late",
                count("s WHERE " + query.filter(), late) + count("r", late),
                "future",
                input.dropped("future").rows().size()));
        droppedBy.values().removeIf(count -> count == 0);
        return new ExpectedResult(Batch.rows(query.text().standard(), input.kept()), droppedBy);
    }

    private static int count(String from, Data data) throws SQLException {
        return data.rows().isEmpty()
                ? 0
                : Batch.rows("SELECT 1 FROM " + from, data).size();
    }

    Optional<String> compareRows(List<JsonNode> actual) {
        List<String> missing = subtract(rows, actual);
        List<String> unexpected = subtract(actual, rows);
        return missing.isEmpty() && unexpected.isEmpty()
                ? Optional.empty()
                : Optional.of("rows: of %d, missing %s, unexpected %s"
                        .formatted(rows.size(), examples(missing), examples(unexpected)));
    }

    /** Adds up the counts of a chain's queries. */
    Optional<String> compareDrops(List<JsonNode> queries) {
        Map<String, Integer> actual = new TreeMap<>();
        queries.forEach(query -> query.path("droppedBy")
                .forEachEntry((reason, count) -> actual.merge(reason, count.asInt(), Integer::sum)));
        actual.values().removeIf(count -> count == 0);
        return actual.equals(droppedBy)
                ? Optional.empty()
                : Optional.of("droppedBy: " + actual + ", expected " + droppedBy);
    }

    private static List<String> subtract(List<JsonNode> rows, List<JsonNode> others) {
        Map<String, Integer> surplus = new TreeMap<>();
        rows.forEach(row -> surplus.merge(text(row), 1, Integer::sum));
        others.forEach(row -> surplus.merge(text(row), -1, Integer::sum));
        List<String> rest = new ArrayList<>();
        surplus.forEach((row, count) -> rest.addAll(Collections.nCopies(Math.max(0, count), row)));
        return rest;
    }

    /** The two engines may give a number different types. */
    private static String text(JsonNode row) {
        return row.valueStream()
                .map(value -> value.isNumber()
                        ? value.decimalValue()
                                .round(PRECISION)
                                .stripTrailingZeros()
                                .toPlainString()
                        : value.toString())
                .collect(Collectors.joining(",", "(", ")"));
    }

    private static String examples(List<String> rows) {
        return rows.size() + " " + rows.subList(0, Math.min(EXAMPLES, rows.size()));
    }
}
