/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.util.HashMap;
import java.util.Map;

/** The {@code --name value} pairs of a command line. A mistake ends the program with its usage. */
final class Options {
    private final Map<String, String> values = new HashMap<>();
    private final String usage;

    /** The usage must name each option, followed by a space. */
    Options(String[] args, String usage) {
        this.usage = usage;
        for (int i = 0; i < args.length; i += 2) {
            if (args[i].equals("--help")) {
                System.out.println(usage);
                System.exit(0);
            }
            if (!args[i].startsWith("--") || !usage.contains(args[i] + " ") || i + 1 == args.length) {
                throw refuse(args[i] + " is no option, or has no value");
            }
            values.put(args[i], args[i + 1]);
        }
    }

    String text(String name, String otherwise) {
        return values.getOrDefault(name, otherwise);
    }

    long number(String name, long otherwise, long min, long max) {
        String value = values.get(name);
        if (value == null) {
            return otherwise;
        }
        if (!value.matches("\\d{1,18}") || Long.parseLong(value) < min || Long.parseLong(value) > max) {
            throw refuse(name + " must be a number from " + min + " to " + max);
        }
        return Long.parseLong(value);
    }

    /** It never returns. Callers throw its result, so that the compiler knows this. */
    IllegalArgumentException refuse(String reason) {
        System.err.println(reason + "\n" + usage);
        System.exit(2);
        return new IllegalArgumentException(reason);
    }
}
