/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.simulation;

/** A promise was broken. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private Violation(String message) {
        super(message);
    }

    static void unless(boolean holds, String problem, Object subject) {
        if (!holds) {
            throw new Violation(problem + ": " + subject);
        }
    }
}
