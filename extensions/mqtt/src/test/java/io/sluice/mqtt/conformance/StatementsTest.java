/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No normative statement of MQTT is forgotten: a test names it, or the page on conformance says why none does. */
class StatementsTest {
    private static final Pattern RANGE = Pattern.compile("([\\d.]+)-(\\d+)(?:\\.\\.(\\d+))?");
    private static final Pattern NAME = Pattern.compile("\\[(?:3\\.1\\.1: )?MQTT-[\\d.]+-\\d+]");
    private static final Path PAGE = Checkout.file("docs/reference/mqtt-conformance.md");

    @Test
    void eachStatementHasATestOrIsListedWithItsReason() throws IOException {
        Set<String> named = new TreeSet<>(names(PAGE));
        for (String folder : List.of("server/src/test/java/io/sluice/server/mqtt", "extensions/mqtt/src/test/java")) {
            try (Stream<Path> files = Files.walk(Checkout.file(folder))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    named.addAll(names(file));
                }
            }
        }

        List<String> statements = statements();

        assertThat(statements.stream().filter(name -> !named.contains(name)))
                .as("forgotten statements")
                .isEmpty();
        assertThat(named.stream().filter(name -> !statements.contains(name)))
                .as("names that no standard has")
                .isEmpty();
    }

    private static List<String> names(Path file) throws IOException {
        return NAME.matcher(Files.readString(file))
                .results()
                .map(match -> match.group())
                .toList();
    }

    private static List<String> statements() throws IOException {
        List<String> statements = new ArrayList<>();
        for (String line : Files.readAllLines(
                Checkout.file("extensions/mqtt/src/test/resources/io/sluice/mqtt/conformance/statements.txt"))) {
            String prefix = line.startsWith("3.1.1 ") ? "[3.1.1: MQTT-" : "[MQTT-";
            RANGE.matcher(line)
                    .results()
                    .forEach(range -> IntStream.rangeClosed(
                                    Integer.parseInt(range.group(2)),
                                    Integer.parseInt(range.group(range.group(3) == null ? 2 : 3)))
                            .forEach(number -> statements.add(prefix + range.group(1) + "-" + number + "]")));
        }
        return statements;
    }
}
