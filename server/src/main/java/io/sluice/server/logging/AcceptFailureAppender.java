/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.concurrent.Executor;

/**
 * Turns Akka's reports of a failed accept into one line. Without a free file descriptor, Akka retries without a pause
 * and reports each attempt. Its report of a failed bind is dropped, because the node's start says that itself.
 */
final class AcceptFailureAppender extends AppenderBase<ILoggingEvent> {
    private final Logger source;
    private final Logger target;
    private final Executor later;

    private AcceptFailureAppender(LoggerContext context, Executor later) {
        this.source = context.getLogger("akka.io.TcpListener");
        this.target = context.getLogger("io.sluice.Listener");
        this.later = later;
    }

    /** @param later runs a task when the line may be repeated */
    static void install(LoggerContext context, Executor later) {
        AcceptFailureAppender appender = new AcceptFailureAppender(context, later);
        appender.setContext(context);
        appender.start();
        appender.source.setAdditive(false);
        appender.source.addAppender(appender);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getThrowableProxy() == null || !event.getMessage().startsWith("Accept error")) {
            return;
        }
        // Akka checks the level first, so further reports can't fill the unbounded mailbox of its logger.
        source.setLevel(Level.OFF);
        later.execute(() -> source.setLevel(null));
        target.error(
                "an HTTP or cluster port can't accept connections: {}."
                        + " Raise the limit of open files (ulimit -n, or LimitNOFILE with systemd)",
                event.getThrowableProxy().getMessage());
    }
}
