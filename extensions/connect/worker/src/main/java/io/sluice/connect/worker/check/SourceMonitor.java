/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Table.Trait;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Repeats the check for the sources of this worker. Each has its own thread meanwhile, since a database can hang. */
final class SourceMonitor {
    static final String INTERVAL = "sluice.check.interval.ms";

    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);
    private static final int WARNINGS_MAX = 100;

    private record Run(Map<String, String> settings, long beganNanos, Future<?> result) {}

    private final SourceHost host;
    private final CoverageStore store;
    private final ExecutorService checks = Executors.newCachedThreadPool(SourceMonitor::daemon);
    private final Map<String, Run> runs = new HashMap<>();
    private final Set<String> outdated = ConcurrentHashMap.newKeySet();
    private final Map<String, SourceReports.Report> reports = new ConcurrentHashMap<>();

    SourceMonitor(SourceHost host, CoverageStore store) {
        this.host = host;
        this.store = store;
    }

    void start() {
        var unused = Executors.newSingleThreadScheduledExecutor(SourceMonitor::daemon)
                .scheduleWithFixedDelay(this::startDueChecks, 1, 1, TimeUnit.SECONDS);
    }

    void refresh(String connector) {
        outdated.add(connector);
    }

    /** The task looks for them, because only it knows whether a restart would interrupt a snapshot. */
    NewTables newTables(DebeziumSettings settings, Callable<Boolean> exist) {
        return new NewTables(
                interval(settings).orElse(DEFAULT_INTERVAL),
                () -> checks.submit(exist),
                () -> host.restartSource(settings.name()));
    }

    List<SourceReports.Report> reports() {
        return List.copyOf(new TreeMap<>(reports).values());
    }

    /** Empty if the setting is no number. */
    static Optional<Duration> interval(DebeziumSettings settings) {
        return Optional.of(settings.get(INTERVAL, Long.toString(DEFAULT_INTERVAL.toMillis())))
                .filter(text -> text.matches("\\d{1,12}"))
                .map(text -> Duration.ofMillis(Long.parseLong(text)));
    }

    private void startDueChecks() {
        Map<String, Map<String, String>> sources = new HashMap<>(host.assigned());
        sources.values().removeIf(settings -> !new DebeziumSettings(settings).isDebezium());
        runs.keySet().retainAll(sources.keySet());
        reports.keySet().retainAll(sources.keySet());
        outdated.retainAll(sources.keySet());
        sources.forEach((name, settings) -> {
            Run last = runs.get(name);
            if (last == null || (last.result.isDone() && (outdated.remove(name) || isDue(last, settings)))) {
                runs.put(name, new Run(settings, System.nanoTime(), checks.submit(() -> check(name))));
            }
        });
    }

    private static boolean isDue(Run last, Map<String, String> settings) {
        Duration interval = interval(new DebeziumSettings(settings)).orElse(DEFAULT_INTERVAL);
        return !last.settings.equals(settings) || System.nanoTime() - last.beganNanos >= interval.toNanos();
    }

    private void check(String name) {
        Optional<SourceDatabase.Slot> slot = Optional.empty();
        List<String> faults;
        List<String> notes = List.of();
        try {
            Optional<DebeziumSettings> settings = host.settingsOf(name).map(DebeziumSettings::new);
            if (settings.isEmpty()) {
                return;
            }
            ClassLoader plugin = host.pluginOf(settings.get().get("connector.class", ""));
            Thread.currentThread().setContextClassLoader(plugin);
            try (SourceDatabase database = SourceDatabase.open(settings.get(), plugin)) {
                slot = database.slot();
                Optional<Coverage> coverage = store.read(name);
                Plan plan = database.plan();
                DatabaseCheck check = new DatabaseCheck(settings.get(), settings, plan);
                check.examine(database);
                faults = new ArrayList<>(limited(check.faults()));
                coverage.flatMap(known -> uncopied(known, settings.get(), plan)).ifPresent(faults::add);
                notes = limited(check.notes());
            }
        } catch (SQLException | RuntimeException e) {
            faults = List.of(host.withoutSecrets(DatabaseCheck.notChecked(e)));
        }
        reports.put(
                name,
                new SourceReports.Report(
                        name,
                        slot.map(SourceDatabase.Slot::name).orElse(null),
                        slot.map(SourceDatabase.Slot::retainedBytes).orElse(null),
                        slot.map(SourceDatabase.Slot::lost).orElse(false),
                        Stream.concat(faults.stream(), notes.stream()).toList(),
                        notes.size()));
    }

    private static Optional<String> uncopied(Coverage coverage, DebeziumSettings settings, Plan plan) {
        List<Table> waiting = Stream.concat(
                        coverage.incomplete(settings, plan).stream(),
                        plan.copied().stream().filter(table -> table.is(Trait.UNPUBLISHED)))
                .distinct()
                .toList();
        return waiting.isEmpty()
                ? Optional.empty()
                : Optional.of("the source has not copied " + Finding.names(waiting)
                        + " yet; unless it is taking that snapshot, run sluice connect restart."
                        + " A snapshot deletes no rows of an earlier copy");
    }

    private static List<String> limited(List<String> lines) {
        int more = lines.size() - WARNINGS_MAX;
        return more <= 0
                ? lines
                : Stream.concat(lines.stream().limit(WARNINGS_MAX), Stream.of("and " + more + " more warnings"))
                        .toList();
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "source-check");
        thread.setDaemon(true);
        return thread;
    }
}
