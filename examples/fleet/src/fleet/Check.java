/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs an {@link Audit} of a cluster whose trucks have stopped. */
public final class Check {
    private static final String USAGE = """
            Usage: launch Check [OPTION...]
              --report FILE   the report of the trucks' only run (data/fleet/acknowledged)
              --seed N        their seed (1)
              --postgres URL  also checks the table, with psql and the password in PGPASSWORD
              --page FILE     also checks what a reader has received from the start, one position on each line
              --wait SECONDS  how long the outputs may take to catch up (60)
            It finds the cluster as sluice does. The exit code is 1 if an output is wrong.""";

    private Check() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Options options = new Options(args, USAGE);
        Path report = Path.of(options.text("--report", "data/fleet/acknowledged"));
        if (!Files.isRegularFile(report)) {
            throw options.refuse(report + " does not exist. The trucks write their report when they stop.");
        }
        String database = options.text("--postgres", null);
        String page = options.text("--page", null);
        long waitSeconds = options.number("--wait", 60, 0, Integer.MAX_VALUE);
        Audit audit = new Audit(options.number("--seed", 1, 0, Integer.MAX_VALUE));
        try (Outputs outputs = new Outputs(ClientSettings.load(), database)) {
            outputs.readLog(audit);
            audit.checkLog(Files.readAllLines(report));
            Instant limit = Instant.now().plusSeconds(audit.problems().isEmpty() ? waitSeconds : 0);
            while (true) {
                audit.checkSums(outputs.sums());
                if (database != null) {
                    audit.checkTable(outputs.table());
                }
                if (page != null) {
                    audit.checkPage(read(Path.of(page)));
                }
                if (audit.problems().isEmpty() || Instant.now().isAfter(limit)) {
                    break;
                }
                TimeUnit.SECONDS.sleep(1);
            }
        }
        if (!audit.problems().isEmpty()) {
            audit.problems().forEach(System.err::println);
            System.exit(1);
        }
        System.out.println("all agree: " + audit.acknowledged() + " positions were acknowledged, and the log has "
                + audit.surplus() + " more");
    }

    private static Received read(Path page) throws IOException {
        Received received = new Received();
        try (Stream<String> lines = Files.lines(page)) {
            // The reader may be writing its last line.
            lines.filter(line -> line.endsWith("}"))
                    .forEach(line -> received.add(Json.read(line.getBytes(StandardCharsets.UTF_8), Position.class)));
        }
        return received;
    }
}
