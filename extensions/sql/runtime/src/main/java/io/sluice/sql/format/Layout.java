/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import io.sluice.sql.SqlException;
import io.sluice.sql.type.Field;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * The key or the value of a topic's records: everything that is needed to read and write it.
 *
 * @param owner the name of the stream or table, after which the Avro record of a key is named
 */
public record Layout(String owner, String topic, boolean isKey, Encoding encoding, List<Field> fields) {
    public String subject() {
        return topic + "-" + side();
    }

    /** The word for messages. */
    public String side() {
        return isKey ? "key" : "value";
    }

    /** @throws SqlException if it has an option that fails the test */
    public void requireOptions(Predicate<String> known) {
        for (String option : encoding.options().keySet()) {
            if (!known.test(option)) {
                throw new SqlException("The format " + encoding.format() + " has no option "
                        + side().toUpperCase(Locale.ROOT) + "_" + option);
            }
        }
    }
}
