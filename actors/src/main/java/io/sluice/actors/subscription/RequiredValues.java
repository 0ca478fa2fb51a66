/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** A filter matches only records whose field has one of these values, or is {@link RecordField#UNKNOWN}. */
public record RequiredValues(RecordField field, Set<Object> values) {
    public RequiredValues {
        // Unlike Set.copyOf, this can be asked for null, which is the value of a missing field.
        values = Collections.unmodifiableSet(new HashSet<>(values));
    }
}
