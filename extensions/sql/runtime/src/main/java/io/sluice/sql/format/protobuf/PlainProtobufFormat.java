/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import io.sluice.sql.Limits;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.schema.RegistryFormat;
import java.util.BitSet;

/** The format {@code PROTOBUF_NOSR}: records have no prefix, and the columns are the fields 1, 2, 3 and so on. */
public final class PlainProtobufFormat implements RowFormat {
    private final Limits limits;
    private final ProtobufMapping mapping;

    public PlainProtobufFormat(Limits limits) {
        this.limits = limits;
        this.mapping = new ProtobufMapping(limits);
    }

    @Override
    public void check(Layout layout) {
        layout.requireOptions(Encoding.NULLABLE_REPRESENTATION::equals);
        message(layout);
    }

    @Override
    public RowReader reader(Layout layout, BitSet needed) {
        return new ProtobufReader(message(layout), 0, layout, needed, limits);
    }

    @Override
    public RowWriter writer(Layout layout) {
        return new ProtobufWriter(message(layout), new byte[0], layout, false, limits);
    }

    private Descriptor message(Layout layout) {
        return ProtobufMapping.message(RegistryFormat.parse(mapping, layout), layout);
    }
}
