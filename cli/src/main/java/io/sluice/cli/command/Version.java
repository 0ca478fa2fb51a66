/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import picocli.CommandLine.IVersionProvider;

/** The version that the jar was built as. */
public final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"Sluice " + text()};
    }

    /** As in {@code 0.1.0}. */
    public static String text() {
        String version = Version.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
