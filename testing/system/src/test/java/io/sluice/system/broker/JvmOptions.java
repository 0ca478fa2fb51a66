/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.broker;

import io.sluice.testing.QuickJvm;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@link QuickJvm#OPTIONS} and a program's class archive, if {@code .ci/archives} has created one. */
public final class JvmOptions {
    /** This is for the nodes and commands of this build, because an archive fits only its own jars. */
    public static final String SLUICE = of("sluice");

    public static final String CONNECT = of("connect");
    public static final String SQL = of("sql");

    private JvmOptions() {}

    public static String of(String program) {
        return QuickJvm.OPTIONS + archive(program);
    }

    /** The result is empty or begins with a space. At a fixed address, all JVMs share the archive's pages. */
    static String archive(String program) {
        String folder = System.getenv("CLASS_ARCHIVES");
        if (folder == null || !Files.exists(Path.of(folder, program + ".jsa"))) {
            return "";
        }
        return " -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:SharedArchiveFile=%s/%s.jsa"
                .formatted(folder, program);
    }
}
