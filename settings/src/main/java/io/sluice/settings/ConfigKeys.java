/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The keys of one kind of resource, by name. They are written down as tables beside this class, one line a key:
 *
 * <pre>
 * retention.bytes | LONG | -1 | | dynamic acts | log.retention.bytes | Bytes that a partition keeps ...
 * name            | type | default (null: none) | allowed | flags | falls back to | meaning
 * </pre>
 *
 * Any other module adds its settings with {@code broker.keys} and {@code topic.keys} in {@value #OF_MODULES}. A name that ends in {@code .KEY}
 * stands for all names with that beginning: the broker passes these settings on to another program.
 *
 * <p>Flags: {@code dynamic} may be changed while running, {@code acts} or {@code unsupported} (see {@link Effect}), {@code hidden}.
 * With {@code lenient}, a value outside the allowed ones is ignored instead of refused, because Kafka accepts it. With
 * {@code startup}, a change at runtime is stored as in Kafka, but the broker keeps the value that it was started with.
 * With {@code local}, it is described as read-only,
 * so that MirrorMaker does not copy it to another cluster.
 */
public final class ConfigKeys {
    static final String OF_MODULES = "META-INF/sluice/";

    private static final int COLUMNS = 7;
    private static final String ANY_KEY = "KEY";

    private final Map<String, ConfigKey> byName;
    private final List<String> passedOnPrefixes;

    private ConfigKeys(Map<String, ConfigKey> byName) {
        this.byName = Collections.unmodifiableMap(byName);
        this.passedOnPrefixes = byName.keySet().stream()
                .filter(name -> name.endsWith("." + ANY_KEY))
                .map(name -> name.substring(0, name.length() - ANY_KEY.length()))
                .toList();
    }

    /** @param names of tables beside this class, or in {@link #OF_MODULES} */
    static ConfigKeys load(String... names) {
        Map<String, ConfigKey> keys = new TreeMap<>();
        Set<String> rows = new HashSet<>();
        for (URL table : Stream.of(names).flatMap(ConfigKeys::tables).toList()) {
            for (String line : lines(table)) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    ConfigKey key = parse(table, line);
                    // A jar may be on the class path twice.
                    if (rows.add(line) && keys.put(key.name(), key) != null) {
                        throw new IllegalStateException(table + ": " + key.name() + " appears twice");
                    }
                }
            }
        }
        return new ConfigKeys(keys);
    }

    private static Stream<URL> tables(String name) {
        return name.startsWith(OF_MODULES)
                ? ConfigKeys.class.getClassLoader().resources(name)
                : Stream.of(Objects.requireNonNull(
                        ConfigKeys.class.getResource(name), "the table " + name + " is missing from the class path"));
    }

    private static List<String> lines(URL table) {
        try (InputStream in = table.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ConfigKey parse(URL table, String line) {
        String[] columns = line.split("\\|", -1);
        if (columns.length != COLUMNS) {
            throw new IllegalStateException(
                    table + ": " + columns.length + " columns instead of " + COLUMNS + ": " + line);
        }
        for (int i = 0; i < COLUMNS; i++) {
            columns[i] = columns[i].trim();
        }
        return new ConfigKey(
                columns[0],
                ConfigType.valueOf(columns[1]),
                columns[2].equals("null") ? null : columns[2],
                AllowedValues.parse(columns[3]),
                List.of(columns[4].split(" ")),
                fallbacks(columns[5]),
                columns[6]);
    }

    private static List<ConfigKey.Fallback> fallbacks(String column) {
        List<ConfigKey.Fallback> fallbacks = new ArrayList<>();
        if (!column.isEmpty()) {
            for (String word : List.of(column.split(" "))) {
                int star = word.indexOf('*');
                fallbacks.add(
                        star < 0
                                ? new ConfigKey.Fallback(word, 1)
                                : new ConfigKey.Fallback(
                                        word.substring(0, star), Long.parseLong(word.substring(star + 1))));
            }
        }
        return fallbacks;
    }

    /** Also finds the keys that override another one for a listener, and those that are passed on. */
    public Optional<ConfigKey> find(String name) {
        ConfigKey key = byName.get(name);
        return key != null
                ? Optional.of(key)
                : ListenerKey.parse(name)
                        .map(override -> byName.get(override.key()))
                        .map(base -> base.overriddenAs(name))
                        .or(() -> passedOn(name));
    }

    private Optional<ConfigKey> passedOn(String name) {
        return passedOnPrefixes.stream()
                .filter(prefix -> name.length() > prefix.length() && name.startsWith(prefix))
                .findFirst()
                .map(prefix -> byName.get(prefix + ANY_KEY).passedOnAs(name));
    }

    /** A key that the code itself names: it is there, or the code is wrong. */
    public ConfigKey get(String name) {
        return find(name).orElseThrow(() -> new IllegalArgumentException("no such key: " + name));
    }

    /** Sorted by name. */
    public Collection<ConfigKey> all() {
        return byName.values();
    }

    /** One line for a key that is not known, with the nearest one that is. */
    public String unknown(String name) {
        if (name.startsWith(ListenerKey.PREFIX)) {
            return name
                    + ": unknown key; the listener's name must be in lower case and be followed by a TLS, SASL or connection setting";
        }
        return name + ": unknown key"
                + NearestName.of(name, byName.keySet())
                        .map(nearest -> "; did you mean " + nearest + "?")
                        .orElse("");
    }
}
