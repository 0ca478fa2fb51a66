/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.command.BundledProgram;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;

/** Runs the installer in {@code lib/connect}. */
final class InstallProgram {
    private static final BundledProgram PROGRAM =
            new BundledProgram("connect", "sluice-connect-install.jar", "io.sluice.connect.install.InstallMain");

    private InstallProgram() {}

    /** Returns the exit code; the installer has then printed its line. */
    static int run(List<String> words, CommandLine command) throws IOException, ReflectiveOperationException {
        return PROGRAM.run(words, PROGRAM.libraries(), command.getOut(), command.getErr());
    }
}
