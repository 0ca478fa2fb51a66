/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import io.sluice.cli.command.Output;
import io.sluice.cli.command.TextFile;
import io.sluice.cli.connection.Connection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jline.reader.EOFError;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser.ParseContext;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Reads statements from a person. No other class uses JLine, so nothing else loads it. */
final class Prompt {
    private static final Pattern SECRET = Pattern.compile("(?i)password|secret");
    private static final String HELP = """
            SHOW TOPICS;  SHOW STREAMS;  SHOW TABLES;  SHOW QUERIES;  SHOW FUNCTIONS;
            DESCRIBE name;                        the columns of a stream or table
            PRINT 'topic' FROM BEGINNING LIMIT 5;  the records of a topic
            CREATE STREAM orders (item STRING, amount INT) WITH (kafka_topic = 'orders', value_format = 'JSON');
            SELECT * FROM orders;                 the rows that exist now
            SELECT item, SUM(amount) FROM orders GROUP BY item EMIT CHANGES;
                                                  a live result, until Ctrl-C
            Up and Ctrl-R find earlier statements. Ctrl-D or exit leaves.""";

    private Prompt() {}

    static void run(Session session, Output output) throws IOException {
        // Probing for grapheme clusters waits for an answer that not every terminal gives.
        try (Terminal terminal =
                TerminalBuilder.builder().dumb(true).graphemeCluster(false).build()) {
            if (terminal.getColumns() == 0) {
                terminal.setSize(Size.of(80, 24)); // as on a serial line, where JLine would show no text
            }
            Thread reading = Thread.currentThread();
            // While a line is typed, JLine handles the signal itself.
            terminal.handle(Terminal.Signal.INT, signal -> reading.interrupt());
            LineReader reader = reader(terminal, output);
            terminal.writer()
                    .println("End each statement with a semicolon. Type help for examples, and exit to leave.");
            while (true) {
                try {
                    String text = reader.readLine("sql> ");
                    switch (word(text)) {
                        case "exit", "quit" -> {
                            return;
                        }
                        case "help" -> terminal.writer().println(HELP);
                        default -> session.run(new TextFile("", text));
                    }
                } catch (UserInterruptException dropped) {
                    // Ctrl-C drops what was typed.
                } catch (EndOfFileException end) {
                    return;
                }
                Thread.interrupted();
            }
        }
    }

    private static LineReader reader(Terminal terminal, Output output) {
        return LineReaderBuilder.builder()
                .terminal(terminal)
                .parser(Prompt::parse)
                .history(new DefaultHistory() {
                    @Override
                    public void add(Instant time, String line) {
                        if (!SECRET.matcher(line).find()
                                && Statement.withoutSecrets(line).equals(line)) {
                            super.add(time, line);
                        }
                    }
                })
                .variable(LineReader.HISTORY_FILE, historyFile(output))
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "...> ")
                // "!" and "\" are ordinary characters in SQL, and spaces in a text count.
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.HISTORY_REDUCE_BLANKS, false)
                .build();
    }

    /** Enter begins another line until the last statement has its semicolon. */
    private static ParsedLine parse(String text, int cursor, ParseContext context) {
        if (context == ParseContext.ACCEPT_LINE
                && !word(text).matches("exit|quit|help")
                && !Statement.split(text).stream().allMatch(Statement::isEnded)) {
            throw new EOFError(-1, -1, "no semicolon");
        }
        return new DefaultParser().parse(text, cursor, ParseContext.COMPLETE);
    }

    private static String word(String text) {
        return text.replace(';', ' ').strip().toLowerCase(Locale.ROOT);
    }

    /** Only its owner may read it, because statements contain data. Null if there can be none. */
    private static Path historyFile(Output output) {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path file = Path.of(home, ".sluice_sql_history");
        try {
            // Elsewhere JLine creates the file, which inherits the rights of the home folder.
            if (!Files.exists(file)
                    && file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
            return file;
        } catch (IOException e) {
            output.warn("the history is not saved: can't create " + file + ": " + Connection.reason(e));
            return null;
        }
    }
}
