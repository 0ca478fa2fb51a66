/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What Sluice has told the user about one route. Each announcement excuses only what it is about.
 *
 * @param ofSource the warnings of the source, which are about types
 * @param ofSink the warnings and errors of the sink, which are about changes of tables
 * @param refusals the reason for each row that has a dead letter
 */
record Announcements(Collection<String> ofSource, Collection<String> ofSink, Map<Row, String> refusals) {
    record Row(String table, String key) {}

    /** A warning with one of these phrases is only about the values that match. */
    private static final Map<String, Pattern> ONLY_ABOUT = Map.ofEntries(
            only("dimensions", "^(\\{\\{|\\[)"),
            only(": NaN ", "NaN"),
            only("an array with NaN", "NaN|Infinity|\\.\\d*00}"),
            only("an array with a NULL", "NULL"),
            only("the year 294247", "2942[4-7]\\d-"),
            only("2^31 hours", "\\d{10}:"),
            only("from 2^63 on", "^(9223372036854775808|\\d{20})$"),
            only("October 1582", "^1582-10-(0[5-9]|1[0-4])"),
            only("the year 0000", "^0$"),
            only("a fraction may change", "\\d[.e]\\d|base64:"),
            only("zero month", "-00"));

    boolean refuses(Table table, String key) {
        return refusals.containsKey(new Row(table.qualified(), key));
    }

    boolean warnsOf(Table table, String column) {
        return naming(ofSource, table.qualified() + "." + column).findAny().isPresent();
    }

    /** @param value that of the source, or null */
    boolean excusesValue(Table table, String key, String column, String value) {
        String name = table.qualified() + "." + column;
        return naming(ofSource, name).anyMatch(line -> isAbout(line, String.valueOf(value)))
                || (table.unwritten.getOrDefault(column, Set.of()).contains(key)
                        && naming(ofSink, name).findAny().isPresent());
    }

    boolean excusesExtraRow(Table table, String key) {
        return table.truncated.contains(key)
                && naming(ofSink, table.qualified()).anyMatch(line -> line.contains("TRUNCATE"));
    }

    static Stream<String> naming(Collection<String> lines, String name) {
        Pattern whole = Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(name) + "\\b");
        return lines.stream()
                .filter(line -> line.contains(name) && whole.matcher(line).find());
    }

    private static Map.Entry<String, Pattern> only(String phrase, String values) {
        return Map.entry(phrase, Pattern.compile(values));
    }

    private static boolean isAbout(String line, String value) {
        return ONLY_ABOUT.entrySet().stream()
                .allMatch(only -> !line.contains(only.getKey())
                        || only.getValue().matcher(value).find());
    }
}
