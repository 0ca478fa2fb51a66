/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import io.sluice.engine.child.Child;
import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.catalog.CatalogTopic;
import io.sluice.sql.lookup.Lookups;
import io.sluice.sql.run.Cleaner;
import io.sluice.sql.run.Counters;
import io.sluice.sql.run.LiveRuns;
import io.sluice.sql.run.PersistentQueries;
import io.sluice.sql.run.Resources;
import io.sluice.sql.state.CacheShares;
import io.sluice.sql.state.StateFolder;
import io.sluice.sql.statement.Services;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SQL process. The node starts it, and sends its settings to its standard input. */
public final class SqlMain {
    /** The process halts after ten seconds. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);

    private SqlMain() {}

    public static void main(String[] args) throws IOException {
        Child child = Child.attach();
        configureLog(Level.toLevel(child.settings().get("sluice.sql.log.level"), Level.INFO));
        try {
            start(child);
        } catch (IOException | RuntimeException | LinkageError failure) {
            LoggerFactory.getLogger(SqlMain.class).info("The process could not start", failure);
            child.fail(RequestException.of(failure).getMessage());
        }
    }

    private static void start(Child child) throws IOException {
        Limits limits = new Limits(child.settings());
        Connection connection = new Connection(child.settings());
        long fifth = limits.getLong(Limit.CACHE_BYTES) / 5;
        StateFolder state = new StateFolder(Path.of(child.settings().get("sluice.state.folder")), fifth);
        CacheShares caches = new CacheShares(4 * fifth, limits.get(Limit.QUERIES));
        Clients clients = new Clients(connection);
        CatalogTopic catalog = new CatalogTopic(clients, limits);
        Resources resources = new Resources(
                clients,
                state,
                caches,
                limits,
                new Counters(),
                () -> catalog.known().catalog(),
                Executors.newCachedThreadPool());
        PersistentQueries queries = new PersistentQueries(resources, catalog);
        LiveRuns live = new LiveRuns(resources);
        Lookups lookups = new Lookups(resources);

        Task reconciler = new Task("queries", Duration.ofMillis(500), queries::reconcile);
        List.of(
                        reconciler,
                        new Task("errors", Duration.ofSeconds(1), queries::writeErrors),
                        new Task("figures", Duration.ofSeconds(5), queries::publishFigures),
                        new Task("live", Duration.ofMillis(500), live::check),
                        new Task("copies", Duration.ofSeconds(1), lookups::follow),
                        new Task("clients", Duration.ofSeconds(1), resources.clients()::closeIdle),
                        new Task(
                                "cleaner",
                                Duration.ofSeconds(20),
                                new Cleaner(resources, catalog, queries, live)::clean))
                .forEach(Task::start);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> queries.close(STOP_TIMEOUT), "sql-stop"));
        Services services = new Services(
                resources, catalog, queries, live, lookups, new AtomicLong(), new Semaphore(2, true), reconciler::wake);
        int port = new NodeRoutes(child, services).start();
        LoggerFactory.getLogger(SqlMain.class).info("The process is ready on port {}", port);
        child.ready(port, () -> true);
    }

    /** The node reads standard error, and repeats the first line of each warning in its own log. */
    private static void configureLog(Level level) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender(context, ""));
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(level);
        if (level.isGreaterOrEqual(Level.INFO)) {
            // Kafka's clients warn of each retry. What a query can't overcome ends it, and we log that with its cause.
            context.getLogger("org.apache.kafka").setLevel(Level.OFF);
            // The node does not repeat a line with this mark, so ours keep their place in its log.
            ConsoleAppender<ILoggingEvent> marked = appender(context, "[Streams] ");
            marked.addFilter(new StreamsWarnings());
            var streams = context.getLogger("org.apache.kafka.streams");
            streams.setLevel(level.isGreaterOrEqual(Level.WARN) ? level : Level.WARN);
            streams.setAdditive(false);
            streams.addAppender(marked);
        } else if (level.equals(Level.DEBUG)) {
            context.getLogger("org.apache.kafka").setLevel(Level.INFO);
        }
    }

    private static ConsoleAppender<ILoggingEvent> appender(LoggerContext context, String mark) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setCharset(UTF_8);
        encoder.setPattern(
                "%d{yyyy-MM-dd HH:mm:ss.SSS} " + mark + "%-5level %logger{0}: %replace(%msg){'[\\r\\n]+', ' '}%n");
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setTarget("System.err");
        console.setEncoder(encoder);
        console.start();
        return console;
    }
}
