/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LevelToSyslogSeverity;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.LayoutBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/** Begins each line with its syslog priority, such as {@code <4>}. systemd's journal removes it, and filters by it. */
public final class JournalLayout extends LayoutBase<ILoggingEvent> {
    private final Layout<ILoggingEvent> plain;

    private JournalLayout(Layout<ILoggingEvent> plain) {
        this.plain = plain;
    }

    /** Adds priorities if stderr goes to the journal. */
    static Layout<ILoggingEvent> forStderr(Layout<ILoggingEvent> plain) {
        return isJournal("/proc/self/fd/2") ? new JournalLayout(plain) : plain;
    }

    /** Gives a line the priority "info" if stdout goes to the journal. */
    public static String forStdout(String line) {
        return isJournal("/proc/self/fd/1") ? "<6>" + line : line;
    }

    /** The variable alone does not tell, because a process with other streams inherits it. */
    private static boolean isJournal(String stream) {
        String journal = System.getenv("JOURNAL_STREAM");
        if (journal == null) {
            return false;
        }
        try {
            Map<String, Object> file = Files.readAttributes(Path.of(stream), "unix:dev,ino");
            return journal.equals(file.get("dev") + ":" + file.get("ino"));
        } catch (IOException | UnsupportedOperationException notLinux) {
            return false;
        }
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String priority = "<" + LevelToSyslogSeverity.convert(event) + ">";
        return plain.doLayout(event).lines().map(line -> priority + line + "\n").collect(Collectors.joining());
    }
}
