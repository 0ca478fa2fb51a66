/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Runs scenarios side by side, so that they share their waits and a kill. One that fails does not stop the others. */
final class OracleRound {
    enum Kill {
        NOTHING,
        PROCESS,
        NODE
    }

    private static final Duration PATIENCE =
            Duration.ofSeconds(Long.getLong("sluice.oracle.patience.seconds", Patience.WITHIN.toSeconds()));
    private static final Duration POLL_INTERVAL = Duration.ofMillis(700);

    private interface Action {
        void apply(ScenarioRun run) throws Exception;
    }

    private interface Check {
        Optional<String> objection(ScenarioRun run, JsonNode listing, Instant listed) throws Exception;
    }

    private final TestCluster cluster;
    private final Kill kill;
    private final List<ScenarioRun> runs = new ArrayList<>();
    private final Random random;
    private final Map<Long, String> failures = new TreeMap<>();
    private Instant lastChange = Instant.now();

    OracleRound(TestCluster cluster, long firstSeed, long endSeed, Kill kill) {
        this.cluster = cluster;
        this.kill = kill;
        random = new Random(firstSeed);
        for (long seed = firstSeed; seed < endSeed; seed++) {
            try {
                runs.add(ScenarioRun.draw(seed, cluster));
            } catch (SQLException failure) {
                failures.put(seed, "Calcite has failed: " + failure);
            }
        }
    }

    /** Returns the reason for each seed that has failed. */
    Map<Long, String> run() throws Exception {
        // This comes before the polls, whose number differs between runs of a seed.
        TestNode victim = anyNode();
        try (ScenarioWriter writer = new ScenarioWriter(cluster)) {
            writer.createTopics(runs.stream().map(ScenarioRun::scenario).toList());
            step(0, writer);
            awaitNoBacklog();

            step(1, writer);
            JsonNode listing = listing();
            each(run -> run.pause(listing));
            awaitNoBacklog();

            step(2, writer);
            if (kill != Kill.NOTHING) {
                killAndRestart(victim);
            }
            each(ScenarioRun::resume);
            awaitNoBacklog();

            step(3, writer);
        }
        awaitEach(ScenarioRun::objection);
        return failures;
    }

    /** Returns the failures, with those of dropping. */
    Map<Long, String> drop() {
        runs.forEach(run -> attempt(run, ScenarioRun::drop));
        return failures;
    }

    private void step(int step, ScenarioWriter writer) {
        each(run -> run.write(step, writer));
        each(run -> run.startAt(step));
    }

    private void killAndRestart(TestNode victim) {
        if (kill == Kill.NODE) {
            victim.kill();
            cluster.makeWhole();
        } else {
            new SqlNode(victim).killProcess();
        }
        for (TestNode node : cluster.nodes()) {
            await().until(() -> new SqlNode(node).refusal("SHOW TYPES"), "accepted"::equals);
        }
        each(run -> run.recoverFromKill(victim));
    }

    private void awaitNoBacklog() {
        awaitEach((run, listing, listed) -> run.backlog(listing));
    }

    /** Waits for as long as there are new objections, such as a smaller lag, so that a slow machine fails no seed. */
    private void awaitEach(Check check) {
        Map<ScenarioRun, String> waiting = new LinkedHashMap<>();
        each(run -> waiting.put(run, ""));
        Set<String> seen = new HashSet<>();
        await().forever().pollInSameThread().pollInterval(POLL_INTERVAL).until(() -> {
            Instant listed = Instant.now();
            JsonNode listing = listing();
            each(run -> {
                if (waiting.remove(run) != null) {
                    check.objection(run, listing, listed).ifPresent(objection -> waiting.put(run, objection));
                }
            });
            waiting.forEach((run, objection) -> {
                if (seen.add(run.scenario().seed() + objection)) {
                    lastChange = Instant.now();
                }
            });
            return waiting.isEmpty() || listed.isAfter(lastChange.plus(PATIENCE));
        });
        waiting.forEach(this::fail);
    }

    /** Every node must give the same counts. */
    private JsonNode listing() throws IOException, InterruptedException {
        return anyNode().get("/v1/sql/queries");
    }

    private TestNode anyNode() {
        return cluster.node(1 + random.nextInt(cluster.nodes().size()));
    }

    private void each(Action action) {
        runs.stream()
                .filter(run -> !failures.containsKey(run.scenario().seed()))
                .forEach(run -> attempt(run, action));
    }

    private void attempt(ScenarioRun run, Action action) {
        try {
            action.apply(run);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        } catch (Exception | AssertionError failure) {
            fail(run, "error: " + failure);
        }
    }

    private void fail(ScenarioRun run, String reason) {
        failures.putIfAbsent(run.scenario().seed(), reason);
        System.out.printf("FAILED %s%nthe round kills: %s%n%s%n%n", run, kill, reason);
    }
}
