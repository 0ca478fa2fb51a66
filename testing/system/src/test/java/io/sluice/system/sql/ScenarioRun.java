/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.sql.Scenario.Trait;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One scenario on a cluster. Methods that take {@code listing} expect the answer of {@code /v1/sql/queries}. */
final class ScenarioRun {
    /** A result that was right only in passing changes within a wait for silent partitions and a commit. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(3);

    /** On a busy machine, one leader may show its part of a write more than the default wait after another. */
    private static final Duration CLUSTER_WAIT = Duration.ofSeconds(5);

    private final Duration confirmation;
    private final Scenario scenario;
    private final ScenarioScript script;
    private final ScenarioInput input;
    private final ExpectedResult expected;
    private final SqlNode sql;
    private final List<Long> burstMillis = new ArrayList<>();
    private List<String> paused = List.of();
    private boolean isStarted;
    private LiveResult live;
    private Instant rightSince;

    private ScenarioRun(Scenario scenario, ScenarioInput input, ExpectedResult expected, TestCluster cluster) {
        this.scenario = scenario;
        boolean isCluster = cluster.nodes().size() > 1;
        Map<String, String> settings = new TreeMap<>(Map.of("auto.offset.reset", "earliest"));
        if (isCluster) {
            settings.put("max.task.idle.ms", Long.toString(CLUSTER_WAIT.toMillis()));
        }
        confirmation = isCluster ? CONFIRMATION.plus(CLUSTER_WAIT) : CONFIRMATION;
        script = new ScenarioScript(scenario, settings);
        this.input = input;
        this.expected = expected;
        sql = new SqlNode(
                cluster.node(1 + Math.floorMod(scenario.seed(), cluster.nodes().size())));
    }

    /** A quarter of the random queries select nothing, and would show little, so it draws again. */
    static ScenarioRun draw(long seed, TestCluster cluster) throws SQLException {
        // Near seeds would give the same first choices.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        while (true) {
            Scenario scenario = Scenario.random(seed, random);
            ScenarioInput input = new ScenarioInput(scenario, random, Instant.now());
            ExpectedResult expected = ExpectedResult.of(scenario.query(), input);
            if (!expected.rows().isEmpty()) {
                return new ScenarioRun(scenario, input, expected, cluster);
            }
        }
    }

    Scenario scenario() {
        return scenario;
    }

    void write(int step, ScenarioWriter writer) throws InterruptedException, ExecutionException {
        burstMillis.add(writer.write(scenario, input.burst(step)).toMillis());
    }

    void startAt(int step) throws IOException, InterruptedException {
        if (step == scenario.startStep()) {
            sql.run(script.create());
            isStarted = true;
            if (scenario.has(Trait.LIVE_QUERY)) {
                live = LiveResult.follow(sql.node(), script);
            }
        }
    }

    void pause(JsonNode listing) throws IOException, InterruptedException {
        List<JsonNode> queries = queries(listing);
        paused = IntStream.range(0, queries.size())
                .filter(i -> (i == 0 && scenario.has(Trait.PAUSE_FIRST))
                        || (i == queries.size() - 1 && scenario.has(Trait.PAUSE_LAST)))
                .mapToObj(i -> queries.get(i).get("id").asText())
                .toList();
        for (String id : paused) {
            sql.run("PAUSE " + id);
        }
    }

    void resume() throws IOException, InterruptedException {
        for (String id : paused) {
            sql.run("RESUME " + id);
        }
        paused = List.of();
    }

    /** A live query ends with its process, and its reader starts again. */
    void recoverFromKill(TestNode victim) throws IOException, InterruptedException {
        if (live != null && sql.node().equals(victim)) {
            live.close();
            live = LiveResult.follow(sql.node(), script);
        }
    }

    /** Empty if all queries that should run have read their input. */
    Optional<String> backlog(JsonNode listing) {
        if (!isStarted || !paused.isEmpty()) {
            return Optional.empty();
        }
        List<JsonNode> queries = queries(listing);
        if (queries.size() < script.sinks().size()) {
            return Optional.of(
                    "backlog: a query is not listed. " + listing.path("detail").asText());
        }
        return queries.stream()
                .filter(query -> !query.path("state").asText().equals("running")
                        || query.path("lag").asLong(-1) != 0)
                .map(query -> "backlog: %s is %s with lag %s %s"
                        .formatted(query.path("id"), query.path("state"), query.path("lag"), query.path("reason")))
                .findFirst();
    }

    /** Empty once the result is right and has stayed so. */
    Optional<String> objection(JsonNode listing, Instant listed) throws IOException, InterruptedException {
        if (rightSince == null || listed.isAfter(rightSince.plus(confirmation))) {
            Optional<String> backlog = backlog(listing);
            Optional<String> objection = backlog.isPresent() ? backlog : difference(listing);
            if (objection.isPresent() || rightSince != null) {
                rightSince = null;
                return objection;
            }
            rightSince = Instant.now();
        }
        return Optional.of("the result is not confirmed yet");
    }

    private Optional<String> difference(JsonNode listing) throws IOException, InterruptedException {
        if (live != null) {
            return expected.compareRows(live.rows());
        }
        List<JsonNode> rows = sql.run(script.read()).get("rows").valueStream().toList();
        return Stream.of(expected.compareRows(rows), expected.compareDrops(queries(listing)))
                .flatMap(Optional::stream)
                .reduce((first, second) -> first + "\n" + second);
    }

    private List<JsonNode> queries(JsonNode listing) {
        return script.sinks().stream()
                .flatMap(sink -> listing.path("queries")
                        .valueStream()
                        .filter(query -> query.path("sink").asText().equals(sink)))
                .toList();
    }

    void drop() throws IOException, InterruptedException {
        if (live != null) {
            live.close();
        }
        sql.run(script.drop());
    }

    @Override
    public String toString() {
        return "%s%n%s;%n%s;%noracle: %s%nbursts took %s ms"
                .formatted(
                        scenario,
                        script.create(),
                        script.read(),
                        scenario.query().text().standard(),
                        burstMillis);
    }
}
