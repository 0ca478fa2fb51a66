/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.plain;

import io.sluice.sql.SqlException;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import java.util.BitSet;

/** The format {@code NONE}, for a key or value that is ignored. */
public final class NoFormat implements RowFormat {
    @Override
    public void check(Layout layout) {
        layout.requireOptions(option -> false);
        if (!layout.fields().isEmpty()) {
            throw new SqlException("The format NONE cannot hold the " + layout.side() + " column "
                    + layout.fields().get(0).name() + ". Choose another format");
        }
    }

    @Override
    public RowReader reader(Layout layout, BitSet needed) {
        return (data, row, offset) -> true;
    }

    @Override
    public RowWriter writer(Layout layout) {
        return (row, offset) -> null;
    }
}
