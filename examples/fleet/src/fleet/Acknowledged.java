/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prints each position that a report of the trucks counts as acknowledged, as it was sent. */
public final class Acknowledged {
    private static final String USAGE = """
            Usage: launch Acknowledged [OPTION...]
              --report FILE  the report of the trucks (data/fleet/acknowledged)
              --seed N       their seed (1)""";

    private Acknowledged() {}

    public static void main(String[] args) throws IOException {
        Options options = new Options(args, USAGE);
        Traffic traffic = new Traffic(options.number("--seed", 1, 0, Integer.MAX_VALUE));
        Writer out = new BufferedWriter(new OutputStreamWriter(System.out, StandardCharsets.UTF_8));
        for (String line : Files.readAllLines(Path.of(options.text("--report", "data/fleet/acknowledged")))) {
            String[] words = line.split(" ", -1);
            int truck = Integer.parseInt(words[0]);
            long first = Long.parseLong(words[1]);
            long end = first + Long.parseLong(words[2]);
            for (long seq = first; seq < end; seq++) {
                out.write(traffic.position(truck, seq).json() + "\n");
            }
        }
        out.flush();
    }
}
