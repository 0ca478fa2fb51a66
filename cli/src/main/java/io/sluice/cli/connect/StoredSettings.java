/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.command.Differences;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** The settings of a connector that exists, to be compared with those of a repeated {@code create}. */
record StoredSettings(Map<String, String> values) {
    static final String ALL_TABLES = "sluice.all.tables";

    private static final String DEFAULTS = "sluice.defaults";
    private static final String USER = "sluice.user";
    private static final String ENCRYPTED = "${sluice:";

    /** The node never reveals these, so they can't be compared. */
    List<String> secrets() {
        return values.keySet().stream().filter(this::isSecret).sorted().toList();
    }

    /** @param prompted the settings whose values {@code create} would ask for */
    Differences differences(Map<String, String> given, Set<String> prompted) {
        Map<String, String> wanted = new HashMap<>(given);
        // The first run has added these.
        wanted.putIfAbsent(USER, values.get(USER));
        wanted.put(DEFAULTS, values.get(DEFAULTS));
        for (String name : values.getOrDefault(DEFAULTS, "").split(",", -1)) {
            wanted.putIfAbsent(name, values.get(name));
        }
        if (values.containsKey(ALL_TABLES) && !given.containsKey(AddedTables.LIST)) {
            wanted.put(AddedTables.LIST, values.get(AddedTables.LIST));
            wanted.putIfAbsent(ALL_TABLES, "true");
        }
        Set<String> names = new TreeSet<>(values.keySet());
        names.addAll(wanted.keySet());
        names.removeAll(prompted);
        Differences differences = new Differences();
        for (String name : names) {
            if (!values.containsKey(name) && wanted.get(name) != null) {
                differences.add(name + " is not set");
            } else if (isSecret(name)
                    ? wanted.get(name) == null
                    : !Objects.equals(values.get(name), wanted.get(name))) {
                // The given value may be a password, so it is not repeated.
                differences.add(name + " is " + (isSecret(name) ? "set" : "\"" + values.get(name) + "\""));
            }
        }
        return differences;
    }

    private boolean isSecret(String name) {
        return values.getOrDefault(name, "").contains(ENCRYPTED);
    }
}
