/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.truncate;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What the settings of a connector do to a TRUNCATE. Only a user who has asked for its loss gets no warning. */
public record TruncateSettings(Map<String, String> all) {
    public static final String SKIPPED = "skipped.operations";

    private static final String FLATTENING = "ExtractNewRecordState";
    private static final String FLATTENED =
            FLATTENING + " drops TRUNCATE and hides dropped columns, so a copy keeps the old rows and values";

    /** Debezium's default is to skip it. */
    public boolean sends() {
        return !text(SKIPPED).isEmpty() && list(SKIPPED).noneMatch("t"::equals);
    }

    /** The value of {@link #SKIPPED} that also leaves out TRUNCATE. */
    public String skipping() {
        return text(SKIPPED).matches("|none") ? "t" : text(SKIPPED) + ",t";
    }

    /** The outbox router demands a row, so a task would fail for ever at a TRUNCATE. A predicate may keep that away. */
    public boolean isOutbox() {
        return transforms("EventRouter")
                .anyMatch(prefix -> text(prefix + ".predicate").isEmpty());
    }

    /** An outbox is no copy, so it loses nothing. */
    public boolean acceptsLoss() {
        return isOutbox() || list(SKIPPED).anyMatch("t"::equals);
    }

    /** Ends a source's warning. */
    public String howToAccept() {
        return ", or accept this with " + SKIPPED + "=" + skipping();
    }

    /** For one of Debezium's sources. */
    public Optional<String> sourceWarning() {
        if (acceptsLoss()) {
            return Optional.empty();
        } else if (flattens()) {
            return Optional.of(FLATTENED + "; remove it, since Sluice's sinks do not need it" + howToAccept());
        }
        return sends()
                ? Optional.empty()
                : Optional.of("the source leaves out TRUNCATE, so a copy keeps the old rows; set " + SKIPPED
                        + "=none if all transformations and readers can take a record without key and row"
                        + howToAccept());
    }

    /** Empty for any connector but a sink that keeps a copy. */
    public Optional<String> sinkWarning() {
        boolean copies = text("connector.class").matches("(.*\\.)?(Jdbc|Elasticsearch|Mongo)Sink(Connector)?");
        return copies && flattens() && !text("truncate.enabled").equalsIgnoreCase("false")
                ? Optional.of(FLATTENED + ". Sluice's sinks do not need it. Remove it, or accept this with"
                        + " truncate.enabled=false")
                : Optional.empty();
    }

    public boolean flattens() {
        return transforms(FLATTENING).findAny().isPresent();
    }

    /** The prefixes of the transformations of a class. Connect also accepts a class without its package. */
    private Stream<String> transforms(String type) {
        return list("transforms")
                .map(alias -> "transforms." + alias)
                .filter(prefix -> text(prefix + ".type").matches("(io\\.debezium\\..*\\.)?" + type));
    }

    private Stream<String> list(String key) {
        return Stream.of(text(key).split(",", -1)).map(String::strip);
    }

    private String text(String key) {
        return Objects.toString(all.get(key), "").strip();
    }
}
