/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.source;

import io.sluice.sql.Name;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.Arrays;
import java.util.Optional;

/** The columns that every row has beside those of its definition. The last two exist only with windows. */
public enum PseudoColumn {
    ROWTIME(SqlType.BIGINT),
    ROWPARTITION(SqlType.INTEGER),
    ROWOFFSET(SqlType.BIGINT),
    WINDOWSTART(SqlType.BIGINT),
    WINDOWEND(SqlType.BIGINT);

    @SuppressWarnings("ImmutableEnumChecker") // its lists cannot be changed
    private final SqlType type;

    PseudoColumn(SqlType type) {
        this.type = type;
    }

    public static Optional<PseudoColumn> named(Name name) {
        return Arrays.stream(values())
                .filter(column -> column.name().equals(name.text()))
                .findFirst();
    }

    public Field field() {
        return Field.of(name(), type);
    }

    public boolean isWindowBound() {
        return this == WINDOWSTART || this == WINDOWEND;
    }

    public boolean isTime() {
        return this == ROWTIME || isWindowBound();
    }
}
