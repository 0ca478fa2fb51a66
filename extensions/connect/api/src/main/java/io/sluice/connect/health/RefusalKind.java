/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a metric may say about a dead letter, whose message can quote its row.
 *
 * @param table the target table, index or collection; empty if the message names none
 * @param reason one of a few fixed words
 */
public record RefusalKind(String table, String reason) {
    static final RefusalKind UNKNOWN = new RefusalKind("", "other");

    private static final Pattern BEGINNING =
            Pattern.compile("The record \\S+ was refused: (?:table|index|collection) (.{1,255}?): ");

    /** The words of PostgreSQL, MySQL, MongoDB, Elasticsearch and Sluice's sinks. */
    private static final Map<String, List<String>> REASONS = Map.of(
            "foreign_key", List.of("foreign key constraint"),
            "unique", List.of("duplicate key", "duplicate entry", "unique column", "exclusion constraint"),
            "not_null", List.of("not-null constraint", "cannot be null", "not allow null", "have a default value"),
            "check", List.of("check constraint", "failed validation"),
            "too_large",
                    List.of(
                            "too long",
                            "out of range",
                            "overflow",
                            "larger than",
                            "deeper than",
                            "immense term",
                            "34 digits"),
            "unknown_column", List.of("has no column", "dynamic introduction"),
            "missing_value", List.of("did not send", "has lost the elements"),
            "key", List.of("its key", "no key", "needs a key", "key of a delete", "primary key"),
            "invalid_value",
                    List.of(
                            "invalid",
                            "incorrect",
                            "malformed",
                            "not valid",
                            "failed to parse",
                            "\" needs ",
                            "not an object"));

    /** @param stage where Connect has met the error, such as {@code VALUE_CONVERTER} */
    static RefusalKind of(String stage, String message) {
        Matcher beginning = BEGINNING.matcher(message);
        // A record keeps its stage when its table refuses it in a redelivery.
        if (beginning.lookingAt()) {
            return new RefusalKind(beginning.group(1), reason(message.substring(beginning.end())));
        } else if (stage.endsWith("_CONVERTER")) {
            return new RefusalKind("", "converter");
        }
        return new RefusalKind("", stage.equals("TRANSFORMATION") ? "transformation" : reason(message));
    }

    /** The earliest words count, because quoted values follow them. */
    private static String reason(String message) {
        String reason = UNKNOWN.reason;
        String text = message.toLowerCase(Locale.ROOT);
        int earliest = text.length();
        for (Map.Entry<String, List<String>> candidate : REASONS.entrySet()) {
            for (String words : candidate.getValue()) {
                int at = text.indexOf(words);
                if (at >= 0 && at < earliest) {
                    reason = candidate.getKey();
                    earliest = at;
                }
            }
        }
        return reason;
    }
}
