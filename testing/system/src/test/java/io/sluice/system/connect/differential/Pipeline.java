/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.connect.ConnectNode;
import io.sluice.testing.OwnThread;
import io.sluice.testing.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionTimeoutException;

/** The sources and sinks that copy some tables along their routes. A route that stops does not hold up the others. */
final class Pipeline implements AutoCloseable {
    /** A source has sent all earlier changes when the newest row of this table is in its topic. */
    private static final String MARKERS = "public.markers";

    /** A wait gets its usual time once more for each so many tables. */
    private static final int TABLES_PER_WAIT = 100;

    /** Each look at a target starts a client, which takes CPU from the sinks. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final String name;
    private final ConnectNode node;
    private final Server server;
    private final List<Table> tables;
    private final List<Route> routes;
    private final Operator operator;
    private final Topics topics;
    private int marker;

    /** Creates the empty tables and their topics. */
    Pipeline(String name, ConnectNode node, Server server, List<Table> tables) {
        this.name = name;
        this.node = node;
        this.server = server;
        this.tables = tables;
        routes = tables.stream()
                .flatMap(table -> table.routes.stream())
                .distinct()
                .sorted()
                .toList();
        operator = new Operator(node, server);
        topics = new Topics(node.bootstrap());
        createTables(Server.SOURCE, tables);
        write(List.of("CREATE TABLE IF NOT EXISTS " + MARKERS + " (label varchar(20) PRIMARY KEY);"));
        var partitions = new HashMap<String, Integer>();
        for (Route route : routes) {
            if (route != Route.CREATED) {
                createTables(route.target(), tables(route));
            }
            partitions.put(source(route) + "." + MARKERS, 1);
            byTopic(route).forEach((topic, table) -> partitions.put(topic, table.partitions));
        }
        topics.create(partitions);
    }

    void write(List<String> statements) {
        server.sql(Server.SOURCE, String.join("\n", statements));
    }

    /** Returns the output of the commands that were refused. Without any, the sources run. */
    List<String> createSources(String... settings) {
        List<String> refusals = operator.create(routes.stream()
                .map(route -> sourceCreation(route, List.of(settings)))
                .distinct()
                .toList());
        if (refusals.isEmpty()) {
            // The marker may be part of the snapshot, but no later change can be.
            awaitMarker();
        }
        return refusals;
    }

    void createSinks() {
        assertThat(operator.create(running().map(this::sinkCreation).toList()))
                .as("refusals of create --to")
                .isEmpty();
        running().forEach(route -> topics.follow(Map.of(sink(route) + ".dead-letters", 1)));
    }

    /** Kills the worker as soon as the first of these changes has reached a topic. */
    void writeAndKill(List<String> statements) {
        ProcessHandle worker = node.worker().orElseThrow();
        CompletableFuture<Void> written = CompletableFuture.runAsync(() -> write(statements), OwnThread::start);
        await("a change").pollInSameThread().until(() -> topics.poll() || written.isCompletedExceptionally());
        worker.destroyForcibly();
        written.join();
    }

    /** Waits until each source has sent all changes so far, or has stopped. */
    void awaitMarker() {
        String label = "<" + name + ++marker + ">";
        write(List.of("INSERT INTO " + MARKERS + " VALUES ('" + label + "');"));
        for (Route route : routes) {
            awaitUnlessStopped(route, source(route), () -> topics.endsWith(source(route) + "." + MARKERS, label));
        }
    }

    /** Waits until the sinks have taken all changes so far, and compares the copies of some tables. */
    void compare(List<Table> compared, Comparison comparison) {
        awaitMarker();
        topics.readToEnd(topic -> running().anyMatch(route -> topic.startsWith(source(route) + ".")));
        routes.forEach(route -> awaitUnlessStopped(route, sink(route), () -> hasCaughtUp(route)));
        topics.readToEnd(topic -> topic.endsWith(".dead-letters"));
        var source = new Contents(server, Server.SOURCE, compared);
        operator.readWarnings();
        running().forEach(route -> {
            List<Table> copied =
                    tables(route).stream().filter(compared::contains).toList();
            var copy = new Contents(server, route.target(), copied);
            Announcements said = announcements(route);
            copied.forEach(table -> comparison.add(route, table, source.of(table), copy.of(table), said));
        });
    }

    /** The cause for each route whose source or sink has failed without naming a statement. */
    Map<Route, String> stops() {
        var stops = new EnumMap<Route, String>(Route.class);
        for (Route route : routes) {
            operator.stop(source(route))
                    .or(() -> operator.stop(sink(route)))
                    .ifPresent(cause -> stops.put(route, cause));
        }
        return stops;
    }

    int statementsRun() {
        return operator.statements();
    }

    Announcements announcements(Route route) {
        Map<String, Table> byTopic = byTopic(route);
        var refusals = new HashMap<Announcements.Row, String>();
        topics.deadLetters(sink(route)).filter(letter -> letter.key() != null).forEach(letter -> {
            Table table = byTopic.get(letter.origin().topic());
            refusals.put(new Announcements.Row(table.qualified(), letter.keyIn(table)), letter.reason());
        });
        List<String> ofSource = operator.lines(source(route)).stream()
                .filter(line -> route == Route.CREATED || !line.contains("a table that a sink creates"))
                .toList();
        return new Announcements(ofSource, operator.lines(sink(route)), refusals);
    }

    @Override
    public void close() {
        topics.close();
        operator.close();
    }

    private void createTables(String place, List<Table> created) {
        server.sql(
                place,
                created.stream().map(table -> server.create(place, table)).collect(joining("\n")));
    }

    private Operator.Creation sourceCreation(Route route, List<String> settings) {
        String names = tables.stream()
                .filter(table -> table.routes.stream().anyMatch(other -> other.format.equals(route.format)))
                .map(Table::qualified)
                .collect(joining(",", MARKERS + ",", ""));
        var arguments = new ArrayList<>(List.of("--from", server.url(Server.SOURCE), "--tables", names));
        arguments.addAll(format(route));
        arguments.add("database.password=" + Server.PASSWORD);
        // A repeated snapshot would send the markers before the other tables are complete.
        arguments.add("errors.max.retries=0");
        arguments.addAll(settings);
        return new Operator.Creation(source(route), Server.SOURCE, arguments);
    }

    private Operator.Creation sinkCreation(Route route) {
        String names = String.join(",", byTopic(route).keySet());
        var arguments = new ArrayList<>(List.of("--to", server.url(route.target()), "--topics", names));
        arguments.addAll(format(route));
        arguments.add("connection.password=" + Server.PASSWORD);
        arguments.addAll(server.sinkSettings(route.target()));
        return new Operator.Creation(sink(route), route.target(), arguments);
    }

    private static List<String> format(Route route) {
        return route == Route.JSON ? List.of() : List.of("--format", route.format);
    }

    private void awaitUnlessStopped(Route route, String connector, Callable<Boolean> done) {
        try {
            await().pollInSameThread()
                    .pollInterval(POLL_INTERVAL)
                    .atMost(Patience.WITHIN.multipliedBy(1L + tables.size() / TABLES_PER_WAIT))
                    .until(() -> {
                        topics.poll();
                        operator.attendToFailures();
                        return stops().containsKey(route) || done.call();
                    });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(connector + " has not caught up: " + operator.list(), e);
        }
    }

    private boolean hasCaughtUp(Route route) {
        var reached = new HashMap<TopicPartition, Long>();
        for (String line : storedOffsets(route)) {
            String[] row = line.split("\\|", -1);
            reached.put(new TopicPartition(row[0], Integer.parseInt(row[1])), Long.parseLong(row[2]));
        }
        // A record that the converter refuses never reaches the task, which stores the offsets.
        topics.deadLetters(sink(route))
                .filter(letter -> !letter.reason().contains(" was refused: "))
                .forEach(letter -> reached.merge(letter.origin(), letter.offset() + 1, Math::max));
        Set<String> read = byTopic(route).keySet();
        return topics.ends().entrySet().stream()
                .filter(end -> read.contains(end.getKey().topic()))
                .allMatch(end -> reached.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    private List<String> storedOffsets(Route route) {
        try {
            return server.sql(route.target(), "SELECT topic, topic_partition, next_offset FROM sluice_offsets");
        } catch (AssertionError e) {
            // The sink creates this table when it gets its partitions.
            assertThat(e).hasMessageContainingAll("sluice_offsets", "exist");
            return List.of();
        }
    }

    private Stream<Route> running() {
        return routes.stream().filter(route -> !stops().containsKey(route));
    }

    private List<Table> tables(Route route) {
        return tables.stream().filter(table -> table.routes.contains(route)).toList();
    }

    private Map<String, Table> byTopic(Route route) {
        return tables(route).stream().collect(toMap(table -> source(route) + "." + table.qualified(), table -> table));
    }

    private String source(Route route) {
        return name + "_" + route.format;
    }

    private String sink(Route route) {
        return name + "_to_" + route.target();
    }
}
