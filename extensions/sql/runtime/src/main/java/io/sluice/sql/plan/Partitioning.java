/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.format.Format;
import io.sluice.sql.format.Layout;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import java.util.Optional;
import java.util.Set;

/**
 * Which partition has a key.
 *
 * @param layout the key's bytes in this layout are hashed; without one, those of the internal format
 */
public record Partitioning(int count, Optional<Layout> layout) {
    private static final Set<Kind> ONE_SPELLING = Set.of(Kind.INTEGER, Kind.BIGINT, Kind.STRING, Kind.BOOLEAN);

    /** Empty if one key can have several forms, as with schema ids or the spaces in a JSON object. */
    static Optional<Partitioning> of(Layout key, int count) {
        Format format = key.encoding().format();
        boolean isCertain = key.encoding().bare()
                && (format == Format.KAFKA
                        || ((format == Format.JSON || format == Format.DELIMITED)
                                && ONE_SPELLING.contains(
                                        key.fields().get(0).type().kind())));
        Layout anonymous = new Layout(
                "",
                "",
                true,
                key.encoding(),
                key.fields().stream()
                        .map(field -> Field.of("KEY", field.type()))
                        .toList());
        return isCertain ? Optional.of(new Partitioning(count, Optional.of(anonymous))) : Optional.empty();
    }
}
