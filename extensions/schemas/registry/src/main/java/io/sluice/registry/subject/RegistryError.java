/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.subject;

import io.sluice.security.identity.UserText;
import java.util.Locale;
import java.util.stream.Stream;

/** The errors of the API. The first three digits of a code are the HTTP status. Nodes send each other the names. */
public enum RegistryError {
    UNKNOWN_SUBJECT(40401),
    UNKNOWN_VERSION(40402),
    UNKNOWN_SCHEMA(40403),
    SUBJECT_DELETED(40404),
    SUBJECT_NOT_DELETED(40405),
    VERSION_DELETED(40406),
    VERSION_NOT_DELETED(40407),
    NO_LEVEL(40408),
    NO_MODE(40409),
    INCOMPATIBLE(40901),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_LEVEL(42203),
    INVALID_MODE(42204),
    NOT_PERMITTED(42205),
    REFERENCED(42206),
    INVALID_SUBJECT(42208),
    TOO_LARGE(42209),
    WRITE_FAILED(50001),
    TIMED_OUT(50002),
    NO_LEADER(50003),
    /** The subject has changed since a schema was checked against it. The node checks again. */
    STALE(50002);

    private final int code;

    RegistryError(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** @param values for {@code %s}. Strings are users' text, and are put in quotes */
    public RegistryException because(String sentence, Object... values) {
        Object[] shown = Stream.of(values)
                .map(value -> value instanceof String text ? UserText.quoted(text) : value)
                .toArray();
        return new RegistryException(this, String.format(Locale.ROOT, sentence, shown));
    }
}
