/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.aether.graph.Exclusion;

/**
 * The libraries that a plugin must take from the worker. A second copy is at best dead weight, and at worst a second
 * version of an interface or of the log. Bridges such as {@code jcl-over-slf4j} stay, because the worker has none.
 */
final class WorkerJars {
    private static final List<String> KAFKA = List.of(
            "kafka-clients",
            "connect-api",
            "connect-runtime",
            "connect-json",
            "connect-transforms",
            "connect-mirror",
            "connect-mirror-client");
    private static final List<String> SLF4J =
            List.of("slf4j-api", "slf4j-simple", "slf4j-nop", "slf4j-jdk14", "slf4j-log4j12", "slf4j-reload4j");
    private static final Pattern FILE =
            Pattern.compile("(" + String.join("|", KAFKA) + "|" + String.join("|", SLF4J) + ")(-\\d.*)?\\.jar");

    private WorkerJars() {}

    /** For Maven, which then also leaves out what only these need. */
    static List<Exclusion> exclusions() {
        return Stream.concat(
                        KAFKA.stream().map(artifact -> new Exclusion("org.apache.kafka", artifact, "*", "*")),
                        SLF4J.stream().map(artifact -> new Exclusion("org.slf4j", artifact, "*", "*")))
                .toList();
    }

    static boolean include(String fileName) {
        return FILE.matcher(fileName).matches();
    }
}
