/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import java.util.EnumSet;
import java.util.Optional;
import java.util.stream.Stream;

/** A part of an ACL that has a number in Kafka's protocol. The metadata stores the same number. */
public interface Coded {
    /** In a filter, the number that matches every value. */
    byte ANY = 1;

    byte code();

    /** Empty if no constant has this number. */
    static <E extends Enum<E> & Coded> Optional<E> find(Class<E> type, byte code) {
        return Stream.of(type.getEnumConstants())
                .filter(value -> value.code() == code)
                .findFirst();
    }

    /** Throws {@link IllegalArgumentException} if no constant has this number. */
    static <E extends Enum<E> & Coded> E of(Class<E> type, byte code) {
        return find(type, code)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Invalid " + type.getSimpleName() + " " + code + ": use one of " + EnumSet.allOf(type) + "."));
    }
}
