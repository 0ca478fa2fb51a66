/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One of Debezium's lists of regular expressions. Exact names are looked up, because a list can have thousands. */
final class NameList {
    private static final Pattern COMMA = Pattern.compile("(?<!\\\\),");
    private static final Pattern SPECIAL = Pattern.compile("[\\p{ASCII}&&[^\\w.]]");
    private static final Pattern EXACT = Pattern.compile("\\(\\?-i\\)(?:[\\w\\P{ASCII}]|\\\\\\.)++");
    private static final Pattern PLAIN = Pattern.compile("[\\w\\P{ASCII}]++\\\\?\\.[\\w\\P{ASCII}]++");

    private final Set<String> names = new HashSet<>();
    private final List<Pattern> patterns = new ArrayList<>();

    NameList(String list) {
        for (String expression : split(list)) {
            if (EXACT.matcher(expression).matches()) {
                names.add(expression.replace("(?-i)", "").replace("\\.", "."));
            } else {
                patterns.add(Pattern.compile(expression, Pattern.CASE_INSENSITIVE));
            }
        }
    }

    static List<String> split(String list) {
        return COMMA.splitAsStream(Objects.requireNonNullElse(list, ""))
                .map(element -> element.trim().replace("\\,", ","))
                .filter(element -> !element.isEmpty())
                .toList();
    }

    /** The list that matches only these tables. */
    static String of(List<Table> tables) {
        return tables.stream()
                .map(table -> SPECIAL.matcher(table.name())
                        .replaceAll(special ->
                                "\\\\x%02x".formatted((int) special.group().charAt(0))))
                .map(name -> "(?-i)" + name.replace(".", "\\."))
                .collect(Collectors.joining(","));
    }

    boolean isEmpty() {
        return names.isEmpty() && patterns.isEmpty();
    }

    boolean matches(String name) {
        return names.contains(name)
                || patterns.stream().anyMatch(pattern -> pattern.matcher(name).matches());
    }

    /** Whether it names some of these tables, and is meant for no other. */
    boolean namesOnly(Set<String> existing) {
        return !isEmpty()
                && patterns.stream().map(Pattern::pattern).allMatch(PLAIN.asMatchPredicate())
                && unmatched(existing).isEmpty();
    }

    /** The elements that match none of these names. */
    List<String> unmatched(Set<String> existing) {
        return Stream.concat(
                        names.stream().filter(name -> !existing.contains(name)).sorted(),
                        patterns.stream()
                                .filter(pattern -> existing.stream().noneMatch(pattern.asMatchPredicate()))
                                .map(Pattern::pattern))
                .toList();
    }
}
