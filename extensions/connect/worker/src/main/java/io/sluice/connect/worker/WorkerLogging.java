/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the worker's log to standard error, where the node reads it. */
final class WorkerLogging {
    /** At the level INFO they print every setting of every client, and every request of the node. */
    private static final List<String> VERBOSE = List.of(
            "org.apache.kafka.clients",
            "org.apache.kafka.common",
            "org.apache.kafka.connect.runtime.isolation",
            "org.apache.kafka.connect.runtime.rest.RestServer",
            "org.eclipse.jetty");

    private WorkerLogging() {}

    static void configure(String levelName) {
        Level level = Level.toLevel(levelName);
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(new LogLayout());
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setTarget("System.err");
        console.setEncoder(encoder);
        console.addFilter(new Filter<>() {
            /** Each request for a status logs this while a plugin is missing. The connector's failure says it once. */
            @Override
            public FilterReply decide(ILoggingEvent event) {
                return "Unable to retrieve connector type".equals(event.getMessage())
                        ? FilterReply.DENY
                        : FilterReply.NEUTRAL;
            }
        });
        console.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(console);
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(level);
        if (level == Level.INFO) {
            VERBOSE.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        } else if (!level.isGreaterOrEqual(Level.INFO)) {
            // Jetty would print the headers of requests, and with them the tokens.
            context.getLogger("org.eclipse.jetty").setLevel(Level.INFO);
        }
        // It warns that levels can't be changed at runtime without Log4j. The routes for that are turned off.
        context.getLogger("org.apache.kafka.connect.runtime.Loggers").setLevel(Level.ERROR);
    }
}
