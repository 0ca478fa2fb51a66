/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import java.util.List;

/**
 * The leader's response.
 *
 * @param error null after a success
 * @param nextOffset an image that has the records below it shows the change
 */
record Outcome(RegistryError error, String message, long nextOffset, List<Integer> result) {
    static Outcome done(long nextOffset, List<Integer> result) {
        return new Outcome(null, null, nextOffset, result);
    }

    static Outcome refused(RegistryException refusal) {
        return new Outcome(refusal.error(), refusal.getMessage(), 0, List.of());
    }

    Outcome orThrow() {
        if (error != null) {
            throw new RegistryException(error, message);
        }
        return this;
    }
}
