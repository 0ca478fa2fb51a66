/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.util.ArrayList;
import java.util.List;

/** Where a conversion is in a JSON value, and how much of the limits it has used. */
final class ValuePath {
    private final SchemaLimits limits;
    /** For each open object or array, the current name or index; null before the first. */
    private final List<Object> levels = new ArrayList<>();

    private long bytes;

    ValuePath(SchemaLimits limits) {
        this.limits = limits;
    }

    void enter() {
        levels.add(null);
        limits.requireDepth(levels.size());
    }

    void at(Object nameOrIndex) {
        levels.set(levels.size() - 1, nameOrIndex);
    }

    void leave() {
        levels.remove(levels.size() - 1);
    }

    void count(long decodedBytes) {
        bytes += decodedBytes;
        limits.requireDecodedBytes(bytes);
    }

    SchemaException problem(String what) {
        StringBuilder path = new StringBuilder("$");
        for (Object level : levels) {
            if (level != null) {
                path.append(level instanceof Integer ? "[" + level + "]" : "." + level);
            }
        }
        return new SchemaException(path + " " + what);
    }
}
