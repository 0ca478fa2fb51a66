/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.oracle;

import java.util.List;

/**
 * A random query, with what is needed to predict the rows that it drops.
 *
 * @param text our form defines {@code result}, and the standard one selects the same columns
 * @param advance the milliseconds between the starts of its fixed windows, or 1
 * @param filter the condition, in standard SQL, that a row of {@code s} must meet before it can be late
 * @param keyless {@code FROM} clauses of standard SQL, for the rows that lack the key of a group or join
 */
public record Query(Kind kind, Text text, long advance, String filter, List<String> keyless) {
    public enum Kind {
        STREAM_FILTER("s"),
        TABLE_FILTER("t"),
        STREAM_GROUPS("s"),
        TABLE_GROUPS("t"),
        FIXED_WINDOWS("s"),
        SESSIONS("s"),
        OVER("s"),
        STREAMS("s r"),
        STREAM_AND_TABLE("s t"),
        TABLES("t u"),
        FOREIGN_KEY("t u"),
        WINDOWS_OF_STREAMS("s r"),
        WINDOWS_OF_STREAM_AND_TABLE("s t");

        private final String sources;

        Kind(String sources) {
            this.sources = sources;
        }

        public List<String> sources() {
            return List.of(sources.split(" "));
        }
    }

    Query(Kind kind, Text text, String... keyless) {
        this(kind, text, 1, "TRUE", List.of(keyless));
    }
}
