/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

/**
 * The connection that may change a session. Requests of any other are refused.
 *
 * @param connectionId never used twice by a process
 */
public record Owner(NodeProcess process, long connectionId) {
    /** One run of a node, so that the connections of an earlier run are known to be lost. */
    public record NodeProcess(int node, long incarnation) {}
}
