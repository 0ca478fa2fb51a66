/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Argument;
import io.sluice.sql.evaluation.Operand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A function with its overloads. They are added while its group is built, and never afterwards. */
final class Definition {
    record Overload(Signature signature, Implementation implementation) {}

    private final String name;
    private final String group;
    private final String description;
    private final List<Overload> overloads = new ArrayList<>();

    Definition(String name, String group, String description) {
        this.name = name;
        this.group = group;
        this.description = description;
    }

    /** @param signature in the syntax of {@link Signature} */
    Definition overload(String signature, Implementation implementation) {
        overloads.add(new Overload(Signature.parse(signature), implementation));
        return this;
    }

    String name() {
        return name;
    }

    String group() {
        return group;
    }

    Documentation documentation() {
        return new Documentation(name, group, signatures(), description);
    }

    private List<String> signatures() {
        return overloads.stream()
                .map(overload -> name + overload.signature().text())
                .toList();
    }

    /** The overload that converts its arguments least. */
    Match choose(List<Argument> arguments) {
        List<Match> matches = overloads.stream()
                .flatMap(overload -> Match.of(name, overload, arguments).stream())
                .sorted(Comparator.comparingInt(Match::distance))
                .toList();
        if (matches.isEmpty()) {
            throw new SqlException(describe(arguments) + " does not exist. Use " + String.join(", or ", signatures()));
        }
        if (matches.size() > 1 && matches.get(0).distance() == matches.get(1).distance()) {
            throw new SqlException(describe(arguments) + " is ambiguous. Give NULL a type with CAST");
        }
        return matches.get(0);
    }

    private String describe(List<Argument> arguments) {
        return arguments.stream().map(Definition::describe).collect(Collectors.joining(", ", name + "(", ")"));
    }

    private static String describe(Argument argument) {
        if (argument instanceof Argument.Lambda lambda) {
            return "a lambda with " + lambda.parameters() + (lambda.parameters() == 1 ? " parameter" : " parameters");
        }
        return argument instanceof Operand operand ? operand.type().toString() : TypePattern.UNIT;
    }
}
