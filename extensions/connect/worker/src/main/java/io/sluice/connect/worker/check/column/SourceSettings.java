/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check.column;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** What the settings of a source do to values of either database. Each optional result is a loss with its remedy. */
final class SourceSettings {
    static final String LEAVE_OUT = "leave it out with column.exclude.list";

    private static final Pattern COMMA = Pattern.compile("(?<!\\\\),");

    private final Map<String, String> settings;
    private final List<Pattern> included;
    private final List<Pattern> excluded;

    SourceSettings(Map<String, String> settings) {
        this.settings = settings;
        included = patterns(settings.get("column.include.list"));
        excluded = patterns(settings.get("column.exclude.list"));
    }

    static Optional<String> when(boolean applies, String loss) {
        return applies ? Optional.of(loss) : Optional.empty();
    }

    static Optional<String> unknown(String type) {
        return Optional.of("values of the type " + type + " may not arrive, or stop the source; store them as text, or "
                + LEAVE_OUT);
    }

    /** In lower case, because Debezium ignores the case of its modes. */
    String get(String name, String fallback) {
        return Objects.requireNonNullElse(settings.get(name), fallback).strip().toLowerCase(Locale.ROOT);
    }

    boolean is(String name, String value) {
        return get(name, "").equals(value);
    }

    boolean includes(String column) {
        return included.isEmpty() ? !matches(excluded, column) : matches(included, column);
    }

    boolean readsChanges() {
        return !is("snapshot.mode", "initial_only");
    }

    /** The default converter of the worker has none. */
    boolean hasSchemas() {
        return namesJsonConverter() ? !is("value.converter.schemas.enable", "false") : !is("value.converter", "");
    }

    String decimalMode() {
        return get("decimal.handling.mode", "precise");
    }

    String timeMode() {
        return get("time.precision.mode", "adaptive");
    }

    Optional<String> decimals() {
        String remedy = "; set decimal.handling.mode=string";
        return decimalMode().equals("double")
                ? Optional.of("a double keeps only 15 digits" + remedy)
                : when(decimalMode().equals("precise") && !hasSchemas(), "JSON gets base64 without the scale" + remedy);
    }

    /** @param digits those of a second */
    Optional<String> times(int digits) {
        boolean exact = switch (timeMode()) {
            case "adaptive", "adaptive_time_microseconds", "microseconds", "isostring" -> true;
            case "connect" -> digits <= 3;
            default -> false;
        };
        return when(!exact, "not every value arrives with this time.precision.mode; remove that setting");
    }

    Optional<String> bytes() {
        return when(
                !get("binary.handling.mode", "bytes").equals("bytes"),
                "a sink cannot tell the encoded bytes from text; remove binary.handling.mode");
    }

    Optional<String> specialFloats() {
        return when(namesJsonConverter() && hasSchemas(), "JSON with schemas reads NaN and infinity as 0; use Avro");
    }

    Optional<String> negativeZero() {
        boolean json = is("value.converter.format", "json-schema")
                || get("value.converter", "").contains("json");
        return when(json && hasSchemas(), "-0 becomes 0; use Avro, or JSON without schemas");
    }

    Optional<String> nulls() {
        return when(
                namesJsonConverter() && !is("value.converter.replace.null.with.default", "false"),
                "NULL becomes the column's default; set value.converter.replace.null.with.default=false");
    }

    private boolean namesJsonConverter() {
        return get("value.converter", "").endsWith("jsonconverter") || is("value.converter", "json");
    }

    private static boolean matches(List<Pattern> patterns, String column) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(column).matches());
    }

    private static List<Pattern> patterns(String list) {
        try {
            return COMMA.splitAsStream(Objects.requireNonNullElse(list, ""))
                    .filter(pattern -> !pattern.isBlank())
                    .map(pattern -> Pattern.compile(pattern.strip().replace("\\,", ","), Pattern.CASE_INSENSITIVE))
                    .toList();
        } catch (PatternSyntaxException e) {
            return List.of(); // Debezium's own validation reports it.
        }
    }
}
