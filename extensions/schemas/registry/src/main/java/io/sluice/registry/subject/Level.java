/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.subject;

import java.util.List;
import java.util.stream.Stream;

/** Which versions must be able to read each other's records. */
public enum Level {
    NONE,
    BACKWARD,
    BACKWARD_TRANSITIVE,
    FORWARD,
    FORWARD_TRANSITIVE,
    FULL,
    FULL_TRANSITIVE;

    public static Level of(String name) {
        return Stream.of(values())
                .filter(level -> level.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> RegistryError.INVALID_LEVEL.because(
                        "The compatibility level must be one of %s, not %s.", List.of(values()), name));
    }

    public boolean newReadsOld() {
        return this != NONE && this != FORWARD && this != FORWARD_TRANSITIVE;
    }

    public boolean oldReadsNew() {
        return this != NONE && this != BACKWARD && this != BACKWARD_TRANSITIVE;
    }

    /** How many of the newest versions count. */
    public int versions() {
        return switch (this) {
            case NONE -> 0;
            case BACKWARD, FORWARD, FULL -> 1;
            case BACKWARD_TRANSITIVE, FORWARD_TRANSITIVE, FULL_TRANSITIVE -> Integer.MAX_VALUE;
        };
    }
}
