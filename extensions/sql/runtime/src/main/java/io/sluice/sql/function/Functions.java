/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Argument;
import io.sluice.sql.evaluation.Operand;
import java.time.Clock;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds a scalar or table function by its name in upper case, and checks the types of a call. */
public final class Functions {
    private static final Map<String, Definition> BY_NAME = Collections.unmodifiableMap(definitions());

    private Functions() {}

    private static Map<String, Definition> definitions() {
        Map<String, Definition> definitions = new LinkedHashMap<>();
        Stream.of(
                        NumberFunctions.group(),
                        TextFunctions.group(),
                        RegexFunctions.group(),
                        BytesFunctions.group(),
                        ArrayFunctions.group(),
                        MapFunctions.group(),
                        LambdaFunctions.group(),
                        JsonFunctions.group(),
                        TimeFunctions.group(Clock.systemUTC()),
                        UrlFunctions.group(),
                        NullFunctions.group(),
                        TableFunctions.group())
                .flatMap(group -> group.definitions().stream().sorted(Comparator.comparing(Definition::name)))
                .forEach(definition -> definitions.put(definition.name(), definition));
        return definitions;
    }

    /** Group by group, and by name within a group. */
    public static List<Documentation> all() {
        return BY_NAME.values().stream().map(Definition::documentation).toList();
    }

    public static boolean isScalar(String upperName) {
        return BY_NAME.containsKey(upperName) && !isTable(upperName);
    }

    public static boolean isTable(String upperName) {
        return BY_NAME.containsKey(upperName) && BY_NAME.get(upperName).group().equals(TableFunctions.GROUP);
    }

    /**
     * A table function gives an array with one element for each row, or null for no rows.
     *
     * @throws SqlException if no overload fits
     */
    public static Operand call(String upperName, List<Argument> arguments, Consumer<String> warnings) {
        Definition definition = BY_NAME.get(upperName);
        if (definition == null) {
            throw new SqlException(
                    "There is no function " + upperName + "." + Spelling.hint(upperName, BY_NAME.keySet()));
        }
        return definition.choose(arguments).bind(warnings);
    }
}
