/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.plain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.TopicText;
import io.sluice.sql.format.Utf8;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The format {@code DELIMITED}: the columns in their order, as one line of CSV. */
public final class DelimitedFormat implements RowFormat {
    private final Limits limits;

    public DelimitedFormat(Limits limits) {
        this.limits = limits;
    }

    @Override
    public void check(Layout layout) {
        layout.requireOptions(Encoding.DELIMITER::equals);
        csv(layout);
        for (Field column : layout.fields()) {
            if (column.type().kind().isNested()) {
                throw new SqlException("The format DELIMITED cannot hold the "
                        + column.type().kind() + " " + column.name() + ". Choose another format, such as JSON");
            }
        }
    }

    private static Csv csv(Layout layout) {
        String name = layout.encoding().option(Encoding.DELIMITER).orElse(",");
        if (name.equals("SPACE") || name.equals("TAB")) {
            return new Csv(name.equals("TAB") ? '\t' : ' ');
        } else if (name.length() != 1 || name.isBlank() || name.equals("\"")) {
            throw new SqlException("A delimiter is SPACE, TAB, or one visible character other than \", not "
                    + RowException.quote(name));
        }
        return new Csv(name.charAt(0));
    }

    @Override
    public RowReader reader(Layout layout, BitSet needed) {
        Csv csv = csv(layout);
        List<Field> columns = layout.fields();
        return (data, row, offset) -> {
            String line = new String(data, UTF_8);
            boolean isDamaged = Utf8.isDamaged(line, data);
            List<String> fields = columns.isEmpty() ? List.of() : csv.split(line);
            if (fields.size() != columns.size()) {
                throw new RowException("The " + layout.side() + " has " + fields.size() + " fields, but there are "
                        + columns.size() + " columns");
            }
            for (int i = needed.nextSetBit(0); i >= 0; i = needed.nextSetBit(i + 1)) {
                if (isDamaged && fields.get(i) != null && Utf8.isDamaged(fields.get(i), data)) {
                    throw new RowException(RowException.quote(fields.get(i)) + " is not UTF-8");
                }
                row[offset + i] = fields.get(i) == null
                        ? null
                        : TopicText.parse(fields.get(i), columns.get(i).type());
            }
            return true;
        };
    }

    @Override
    public RowWriter writer(Layout layout) {
        Csv csv = csv(layout);
        List<Field> columns = layout.fields();
        ByteBuilder out = new ByteBuilder(limits);
        return (row, offset) -> {
            if (layout.encoding().bare() && row[offset] == null) {
                return null;
            }
            String[] fields = new String[columns.size()];
            Arrays.setAll(
                    fields,
                    i -> row[offset + i] == null
                            ? null
                            : TopicText.format(row[offset + i], columns.get(i).type()));
            out.clear();
            out.add(csv.join(Arrays.asList(fields)));
            return out.toArray();
        };
    }
}
