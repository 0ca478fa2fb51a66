/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Objects;

/**
 * The format of the worker's log. The node repeats only the first line of a warning, so that line names the root cause.
 *
 * <pre>
 *   2026-11-20 10:15:30.123 ERROR [shop|task-0] WorkerTask: what happened (ConnectException: Connection refused)
 * </pre>
 */
final class LogLayout extends LayoutBase<ILoggingEvent> {
    /** Not true here: the node restarts the task. */
    private static final String NO_RECOVERY = ". Task is being killed and will not recover until manually restarted";

    /** Connect does not wait for the answer when it leaves its group, so it says this at every clean stop. */
    private static final String LEAVING = "Close timed out with 1 pending requests to coordinator";

    private final DateTimeFormatter time =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    @Override
    public String doLayout(ILoggingEvent event) {
        String message = String.valueOf(event.getFormattedMessage()).replace(NO_RECOVERY, "");
        String logger = event.getLoggerName();
        Level level = message.contains(LEAVING) ? Level.INFO : event.getLevel();
        IThrowableProxy thrown = event.getThrowableProxy();
        return time.format(event.getInstant()) + " " + (level + " ").substring(0, 5) + " "
                + event.getMDCPropertyMap().getOrDefault("connector.context", "")
                + lastPart(logger) + ": " + message
                + (thrown == null ? "\n" : " (" + rootCause(thrown) + ")\n" + ThrowableProxyUtil.asString(thrown));
    }

    private static String rootCause(IThrowableProxy thrown) {
        IThrowableProxy root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String message = Objects.requireNonNullElse(root.getMessage(), "");
        return lastPart(root.getClassName())
                + message.lines().findFirst().map(line -> ": " + line).orElse("");
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
