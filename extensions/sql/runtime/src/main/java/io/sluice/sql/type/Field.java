/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import io.sluice.sql.Name;
import java.util.List;

/** A column of a row, or a field of a struct. */
public record Field(Name name, SqlType type) {
    public static Field of(String name, SqlType type) {
        return new Field(Name.quoted(name), type);
    }

    /** The position of the field with this name, or -1. */
    public static int indexOf(List<Field> fields, Name name) {
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).name.equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** The field for output under {@code sluice.sql.names=as_written}: at every depth, the spelling is the name. */
    public Field asWritten() {
        return new Field(Name.quoted(name.spelling()), type.asWritten());
    }

    @Override
    public String toString() {
        return name.sql() + " " + type;
    }
}
