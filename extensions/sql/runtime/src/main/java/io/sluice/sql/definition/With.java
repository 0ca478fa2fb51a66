/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Name;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Format;
import io.sluice.sql.source.EventTime;
import io.sluice.sql.source.Windowing;
import io.sluice.sql.syntax.Syntax;
import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.RowException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The properties after {@code WITH}. */
final class With {
    private static final List<String> OPTIONS = List.of(
            Encoding.DELIMITER, Encoding.SCHEMA_ID, Encoding.SCHEMA_FULL_NAME, Encoding.NULLABLE_REPRESENTATION);
    private static final List<String> ALWAYS = Stream.concat(
                    Stream.of(
                            "KAFKA_TOPIC",
                            "PARTITIONS",
                            "REPLICAS",
                            "RETENTION_MS",
                            "CLEANUP_POLICY",
                            "FORMAT",
                            "KEY_FORMAT",
                            "VALUE_FORMAT",
                            "TIMESTAMP",
                            "TIMESTAMP_FORMAT",
                            "WRAP_SINGLE_VALUE",
                            "VALUE_AVRO_SCHEMA_FULL_NAME"),
                    OPTIONS.stream().flatMap(option -> Stream.of("KEY_" + option, "VALUE_" + option)))
            .toList();

    private final Map<String, String> values;

    private With(Map<String, String> values, List<String> shared, String... own) {
        this.values = values;
        List<String> known = Stream.concat(shared.stream(), Stream.of(own)).toList();
        for (String name : values.keySet()) {
            if (!known.contains(name)) {
                throw new SqlException("WITH takes no " + name + " in this statement." + Spelling.hint(name, known));
            }
        }
        if (values.containsKey("FORMAT") && (values.containsKey("KEY_FORMAT") || values.containsKey("VALUE_FORMAT"))) {
            throw new SqlException("FORMAT sets both formats. Give either it, or KEY_FORMAT and VALUE_FORMAT");
        }
    }

    static With ofSource(Map<String, String> values) {
        return new With(values, ALWAYS, "WINDOW_TYPE", "WINDOW_SIZE", "SOURCED_BY_CONNECTOR", "SOURCE_CONNECTOR");
    }

    static With ofSink(Map<String, String> values) {
        return new With(values, ALWAYS, "IDLE_TIMEOUT");
    }

    static With ofInsert(Map<String, String> values) {
        return new With(values, List.of(), "QUERY_ID");
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    OptionalLong number(String name, long least, long most) {
        String text = values.get(name);
        if (text != null
                && (!text.matches("-?\\d{1,18}") || Long.parseLong(text) < least || Long.parseLong(text) > most)) {
            throw new SqlException(name + " must be a whole number from " + least + " to " + most + ", not "
                    + RowException.quote(text));
        }
        return text == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
    }

    OptionalLong duration(String name) {
        return text(name).map(text -> OptionalLong.of(Syntax.duration(text))).orElse(OptionalLong.empty());
    }

    <T extends Enum<T>> Optional<T> choice(String name, Class<T> kind) {
        return text(name)
                .map(text -> Arrays.stream(kind.getEnumConstants())
                        .filter(known -> known.name().equalsIgnoreCase(text))
                        .findFirst()
                        .orElseThrow(() -> new SqlException(name + " must be one of "
                                + Arrays.toString(kind.getEnumConstants()) + ", not " + RowException.quote(text))));
    }

    Optional<Boolean> wrapsSingleValue() {
        return text("WRAP_SINGLE_VALUE").map(text -> {
            if (!text.matches("(?i)true|false")) {
                throw new SqlException("WRAP_SINGLE_VALUE must be TRUE or FALSE");
            }
            return Boolean.valueOf(text);
        });
    }

    /** @param side {@code KEY} or {@code VALUE} */
    Optional<Format> format(String side) {
        return choice(side + "_FORMAT", Format.class).or(() -> choice("FORMAT", Format.class));
    }

    Map<String, String> options(String side) {
        Map<String, String> options = new HashMap<>();
        text(side + "_AVRO_SCHEMA_FULL_NAME").ifPresent(name -> options.put(Encoding.SCHEMA_FULL_NAME, name));
        OPTIONS.forEach(option -> text(side + "_" + option).ifPresent(value -> options.put(option, value)));
        return options;
    }

    Optional<EventTime> eventTime() {
        if (text("TIMESTAMP").isEmpty() && text("TIMESTAMP_FORMAT").isPresent()) {
            throw new SqlException("TIMESTAMP_FORMAT needs TIMESTAMP, which names the column");
        }
        return text("TIMESTAMP")
                .map(name -> new EventTime(
                        name.matches("([`\"]).+\\1")
                                ? Name.quoted(name.substring(1, name.length() - 1))
                                : Name.unquoted(name),
                        text("TIMESTAMP_FORMAT")));
    }

    Optional<Windowing> window() {
        Optional<Window.Type> type = choice("WINDOW_TYPE", Window.Type.class);
        OptionalLong size = duration("WINDOW_SIZE");
        if (size.isPresent()
                        != type.filter(given -> given != Window.Type.SESSION).isPresent()
                || size.orElse(1) == 0) {
            throw new SqlException(
                    "The WINDOW_TYPE TUMBLING or HOPPING needs a WINDOW_SIZE above 0, and SESSION takes none");
        }
        return type.map(given -> new Windowing(given, size.orElse(0)));
    }
}
