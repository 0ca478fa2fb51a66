/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Table.Trait;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The setting {@code replica.identity.autoset.values}. Debezium applies it after a table is published, and only logs a
 * failure, so the worker sets an identity first.
 */
final class IdentityRules {
    static final String SETTING = "replica.identity.autoset.values";

    private static final Pattern RULE = Pattern.compile("(?i)([^\\s:]+):(DEFAULT|FULL|NOTHING|INDEX \\w+)");

    private record Rule(NameList tables, String identity) {}

    private final List<Rule> rules;

    IdentityRules(DebeziumSettings settings) {
        rules = NameList.split(settings.get(SETTING, "")).stream()
                .map(RULE::matcher)
                .filter(Matcher::matches)
                .map(rule -> new Rule(new NameList(rule.group(1)), rule.group(2).toUpperCase(Locale.ROOT)))
                .toList();
    }

    boolean removesIdentity(Table table) {
        return switch (identity(table)) {
            case "NOTHING" -> true;
            case "DEFAULT" -> table.lacksKey();
            case "FULL" -> table.is(Trait.GENERATED);
            default -> false;
        };
    }

    /** What gives the table an identity, or a full one. */
    Optional<String> statement(Table table) {
        String identity = identity(table);
        boolean improves = identity.equals("FULL")
                ? !table.is(Trait.FULL_IDENTITY)
                : !identity.isEmpty() && table.is(Trait.NO_IDENTITY);
        return improves && !removesIdentity(table) && !table.is(Trait.NOT_OWNED)
                ? Optional.of("ALTER TABLE " + table.quoted() + " REPLICA IDENTITY "
                        + identity.replaceFirst("^INDEX", "USING INDEX"))
                : Optional.empty();
    }

    /** Debezium leaves a table alone that several rules match. */
    private String identity(Table table) {
        List<Rule> matching =
                rules.stream().filter(rule -> rule.tables.matches(table.name())).toList();
        return matching.size() == 1 ? matching.get(0).identity : "";
    }
}
