/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import io.sluice.cluster.system.AkkaConfig;
import io.sluice.server.logging.Logging;

/** The process: hands its arguments to the command line and ends with its exit code. */
public final class Main {
    private Main() {}

    /** Entry point of {@code bin/sluice}. */
    public static void main(String[] args) {
        if (args.length > 0 && args[0].equals("start")) {
            AkkaConfig.prefetch();
        }
        Logging.off();
        System.exit(SluiceCommand.run(args));
    }
}
