/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import io.sluice.schemas.lookup.WireFormat;
import io.sluice.sql.Limits;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.schema.Describable;
import java.util.BitSet;

/** The format {@code JSON}, which has no schema. */
public final class JsonFormat implements RowFormat {
    private final Limits limits;

    public JsonFormat(Limits limits) {
        this.limits = limits;
    }

    @Override
    public void check(Layout layout) {
        layout.requireOptions(option -> false);
        Describable.requireTextKeys(layout);
    }

    /** Also reads the records of {@code JSON_SR}. No JSON begins with their first byte. */
    @Override
    public RowReader reader(Layout layout, BitSet needed) {
        return new JsonReader(
                data -> data.length > WireFormat.WITH_ID && data[0] == 0 ? WireFormat.WITH_ID : 0,
                layout,
                needed,
                limits);
    }

    @Override
    public RowWriter writer(Layout layout) {
        return new JsonWriter(new byte[0], layout, limits);
    }
}
