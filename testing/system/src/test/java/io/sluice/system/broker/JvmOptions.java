/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.broker;

import io.sluice.testing.QuickJvm;

/** {@link QuickJvm#OPTIONS} and a program's class archive, if {@code .ci/archives} has created one. */
public final class JvmOptions {
    /** This is for the nodes and commands of this build, because an archive fits only its own jars. */
    public static final String SLUICE = of("sluice");

    public static final String CONNECT = of("connect");
    public static final String SQL = of("sql");

    private JvmOptions() {}

    public static String of(String program) {
        return QuickJvm.OPTIONS + QuickJvm.archive(program);
    }
}
