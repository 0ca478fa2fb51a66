/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Options for the JVMs that tests start. Most end before the optimising compiler pays off. */
public final class QuickJvm {
    public static final String OPTIONS = "-XX:TieredStopAtLevel=1" + hugePages();

    private QuickJvm() {}

    /** They save a young JVM an eighth of its CPU. Where the system has none, the option would print a warning. */
    private static String hugePages() {
        try {
            String modes = Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"));
            return modes.contains("[madvise]") ? " -XX:+UseTransparentHugePages" : "";
        } catch (IOException notLinux) {
            return "";
        }
    }
}
