/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the settings that the manuals of Confluent's and Debezium's sinks define, under either name. */
public final class ForeignSettings {
    /** A setting of which only some values describe this sink. */
    public record Limit(String name, String accepted, String reason) {}

    private final Map<String, Object> values;
    private final boolean ignoresAll;
    private final Set<String> ignored = new TreeSet<>();

    public ForeignSettings(Settings settings) {
        values = settings.originals();
        ignoresAll = !settings.rules().readsForeignSettings();
    }

    public boolean isConfluent() {
        return isConfluent(values);
    }

    static boolean isConfluent(Map<String, ?> values) {
        return String.valueOf(values.get("connector.class")).strip().startsWith("io.confluent.");
    }

    /** The settings that were asked for so far, if the sink ignores them. */
    public Set<String> ignored() {
        return ignored;
    }

    public void refuseUnsupported(List<Limit> limits) {
        for (Limit limit : limits) {
            if (!text(limit.name()).matches("(?i)|" + limit.accepted())) {
                throw new WrongSetting(limit.name(), "Remove " + limit.name() + ": " + limit.reason());
            }
        }
    }

    /** The value of a setting with several names, or the empty string. */
    public String text(String... names) {
        String found = "";
        for (String name : names) {
            String value = Objects.toString(values.get(name), "").strip();
            if (value.isEmpty()) {
                continue;
            }
            if (ignoresAll) {
                ignored.add(name);
            } else if (found.isEmpty() || found.equals(value)) {
                found = value;
            } else {
                throw new WrongSetting(name, "Set only one of " + String.join(" and ", names));
            }
        }
        return found;
    }

    public List<String> list(String... names) {
        return Stream.of(text(names).split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** One of the choices, which have {@code |} between them, or else the fallback. */
    public String choice(String choices, String fallback, String... names) {
        for (String name : names) {
            if (!text(name).matches("(?i)|" + choices)) {
                throw new WrongSetting(name, name + " must be " + choices.replace("|", " or "));
            }
        }
        return text(names).isEmpty() ? fallback : text(names).toLowerCase(Locale.ROOT);
    }

    public boolean flag(String name, boolean fallback) {
        return Boolean.parseBoolean(choice("true|false", Boolean.toString(fallback), name));
    }

    public int number(int fallback, String... names) {
        for (String name : names) {
            if (!text(name).matches("\\d{0,18}")) {
                throw new WrongSetting(name, name + " must be a whole number, from 0 on");
            }
        }
        return text(names).isEmpty() ? fallback : (int) Math.min(Long.parseLong(text(names)), Integer.MAX_VALUE);
    }
}
