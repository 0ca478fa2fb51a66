/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import io.sluice.system.sql.Scenario.Chain;
import io.sluice.system.sql.Scenario.Trait;
import io.sluice.testing.oracle.Data;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements of a scenario. */
record ScenarioScript(Scenario scenario, Map<String, String> settings) {
    private static final String NO_CACHE = "SET 'cache.max.bytes.buffering' = '0'";

    String create() {
        List<String> statements = new ArrayList<>();
        settings.forEach((name, value) -> statements.add("SET '%s' = '%s'".formatted(name, value)));
        scenario.topics().keySet().forEach(source -> statements.add(definition(source)));
        statements.addAll(chain());
        if (!scenario.has(Trait.LIVE_QUERY)) {
            if (scenario.has(Trait.NO_CACHE)) {
                statements.add(NO_CACHE);
            }
            // The format KAFKA can hold neither a key of two columns nor a null.
            boolean hasGroups = select().contains(" GROUP BY ");
            statements.add("CREATE %s %s%s AS %s"
                    .formatted(resultType(), result(), hasGroups ? " WITH (key_format = 'JSON')" : "", select()));
        }
        return String.join(";\n", statements);
    }

    /** A lookup of the result, or the live query with the same columns. */
    String read() {
        if (!scenario.has(Trait.LIVE_QUERY)) {
            return "SELECT * FROM " + result();
        }
        String select =
                select().contains(" WINDOW ") ? select().replace(" AS k,", " AS k, WINDOWSTART, WINDOWEND,") : select();
        return select.endsWith("EMIT FINAL") ? select : select + " EMIT CHANGES";
    }

    String drop() {
        String drop = "DROP %s IF EXISTS %s DELETE TOPIC;";
        return drop.formatted(resultType(), result())
                + drop.formatted(scenario.chain() == Chain.PARTITION_BY ? "STREAM" : "TABLE", derived())
                + scenario.topics().keySet().stream()
                        .map(source -> drop.formatted(type(source), scenario.name(source)))
                        .collect(Collectors.joining());
    }

    /** What the persistent queries write, in the order of the chain. */
    List<String> sinks() {
        List<String> sinks = new ArrayList<>();
        if (scenario.chain() != Chain.NONE) {
            sinks.add(derived());
        }
        if (!scenario.has(Trait.LIVE_QUERY)) {
            sinks.add(result());
        }
        return sinks;
    }

    private String definition(String source) {
        return "CREATE %1$s %2$s (id INT %3$s, seq INT, g STRING, a INT, b INT, ts BIGINT) WITH (kafka_topic = '%2$s', key_format = '%4$s', value_format = 'JSON'%5$s)"
                .formatted(
                        type(source),
                        scenario.name(source),
                        type(source).equals("TABLE") ? "PRIMARY KEY" : "KEY",
                        scenario.topics().get(source).keyFormat(),
                        scenario.hasTimeColumn(source) ? ", timestamp = 'ts'" : "");
    }

    /** Each passes on the rows of its source, so the oracle need not know of it. */
    private List<String> chain() {
        String source = scenario.name(scenario.chain().source);
        String latest = Stream.of("seq", "g", "a", "b", "ts")
                .map(column -> "LATEST_BY_OFFSET(" + column + ", FALSE) AS " + column)
                .collect(Collectors.joining(", "));
        return switch (scenario.chain()) {
            case NONE -> List.of();
            case PARTITION_BY ->
                List.of("CREATE STREAM %s AS SELECT * FROM %s PARTITION BY b".formatted(derived(), source));
            case COPIED_TABLE -> List.of("CREATE TABLE %s AS SELECT * FROM %s".formatted(derived(), source));
            case AGGREGATED_TABLE ->
                List.of(
                        NO_CACHE,
                        "CREATE TABLE %s WITH (key_format = 'KAFKA') AS SELECT id, %s FROM %s GROUP BY id"
                                .formatted(derived(), latest, source),
                        "UNSET 'cache.max.bytes.buffering'");
        };
    }

    private String select() {
        String text = scenario.query().text().ours();
        for (String source : scenario.topics().keySet()) {
            String name = source.equals(scenario.chain().source) ? derived() : scenario.name(source);
            text = text.replaceAll("(FROM|JOIN) " + source + " ", "$1 " + name + " " + source + " ");
        }
        return text.substring(text.indexOf("SELECT"));
    }

    private String type(String source) {
        boolean isAggregated = scenario.chain() == Chain.AGGREGATED_TABLE && source.equals(scenario.chain().source);
        return Data.isTable(source) && !isAggregated ? "TABLE" : "STREAM";
    }

    private String resultType() {
        return scenario.query().text().ours().startsWith("CREATE TABLE") ? "TABLE" : "STREAM";
    }

    private String result() {
        return scenario.name("result");
    }

    private String derived() {
        return scenario.name("derived");
    }
}
