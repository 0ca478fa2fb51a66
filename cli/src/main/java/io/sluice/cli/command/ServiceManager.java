/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the wait of {@code systemctl start} for a unit with {@code Type=notify} and {@code NotifyAccess=all}. */
final class ServiceManager {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceManager.class);
    private static final String FAILED =
            "NOTIFY_SOCKET is set, but systemd-notify has failed, so systemd may go on waiting for this node: {}";

    private ServiceManager() {}

    /** Does nothing unless systemd waits. It runs a program, because the JDK has no Unix datagram sockets. */
    static void notifyStarted() {
        if (System.getenv().getOrDefault("NOTIFY_SOCKET", "").isEmpty()) {
            return;
        }
        try {
            Process process =
                    new ProcessBuilder("systemd-notify", "--ready").inheritIO().start();
            if (process.waitFor() != 0) {
                LOG.warn(FAILED, "exit code " + process.exitValue());
            }
        } catch (IOException e) {
            LOG.warn(FAILED, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
