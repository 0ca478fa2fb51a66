/* SPDX-License-Identifier: Apache-2.0 */
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Joins ES modules into one without Node: {@code java JoinModules.java ENTRY OUTPUT}.
 *
 * <p>The entry only re-exports. The modules end up in one scope, so their top-level names must differ. An import
 * takes one line and renames nothing.
 */
final class JoinModules {
    private static final Pattern FROM = Pattern.compile("(?m)^(\\w+ \\{ \\w+(?:, \\w+)* }) from '\\./([\\w.-]+)';\n");
    private static final Pattern DROPPED = Pattern.compile("(?m)^(// SPDX.*\n|export )");

    /** Users get the documentation and the types from sluice.d.ts, so pages need not load them. */
    private static final Pattern JSDOC = Pattern.compile("(?s)/\\*\\*\\s.*?\\*/\\s*");

    private final Set<Path> seen = new HashSet<>();
    private final StringBuilder joined = new StringBuilder();

    public static void main(String[] args) throws IOException {
        Path output = Path.of(args[1]).toAbsolutePath();
        Files.createDirectories(output.getParent());
        String text = new JoinModules().join(Path.of(args[0]));
        // A new date would make Maven compile all later modules again.
        if (!Files.exists(output) || !Files.readString(output).equals(text)) {
            Files.writeString(output, text);
        }
    }

    private String join(Path entry) throws IOException {
        joined.append(FROM.matcher(read(entry)).replaceAll("$1;\n"));
        appendImportsOf(entry);
        return joined.toString();
    }

    private void appendImportsOf(Path module) throws IOException {
        Matcher imports = FROM.matcher(read(module));
        while (imports.find()) {
            Path imported = module.resolveSibling(imports.group(2));
            if (seen.add(imported)) {
                appendImportsOf(imported);
                joined.append('\n').append(body(imported).stripLeading());
            }
        }
    }

    private static String body(Path module) throws IOException {
        String body = FROM.matcher(read(module)).replaceAll("");
        if (body.lines().anyMatch(line -> line.startsWith("import "))) {
            throw new IllegalArgumentException(module + ": write each import as import { a, b } from './file.js';");
        }
        return JSDOC.matcher(DROPPED.matcher(body).replaceAll("")).replaceAll("");
    }

    private static String read(Path module) throws IOException {
        return Files.readString(module).replace("\r\n", "\n");
    }
}
