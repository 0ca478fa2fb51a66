/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.util.stream.Collectors;

/** Runs {@code kafka-streams-groups} once for each line of its input, because a new JVM for each would take seconds. */
final class ToolProcess {
    private ToolProcess() {}

    /** An answer is one line: the exit code and the printed lines, with tabs between them and one space between columns. */
    public static void main(String[] unused) throws Exception {
        Method tool = Class.forName("org.apache.kafka.tools.streams.StreamsGroupCommand")
                .getMethod("execute", String[].class);
        PrintStream answers = System.out;
        var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            var printed = new ByteArrayOutputStream();
            System.setOut(new PrintStream(printed, true, UTF_8));
            Object exitCode = tool.invoke(null, (Object) command.split(" ", -1));
            answers.println((exitCode + "\n" + printed.toString(UTF_8))
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> line.strip().replaceAll("\\s+", " "))
                    .collect(Collectors.joining("\t")));
        }
    }
}
