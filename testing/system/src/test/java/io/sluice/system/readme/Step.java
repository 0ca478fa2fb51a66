/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A block of commands ({@code sh}) of a page, and the output ({@code text}) that the page shows behind it. A block behind the words "save this as
 * `NAME`" becomes a command that writes that file.
 *
 * @param keepsRunning the block has the comment {@code keeps running} in front of it: it ends only when it is told to
 * @param output empty if the page shows none; {@code ...} stands for any text within a line
 */
record Step(String commands, boolean keepsRunning, String output) {
    private static final Pattern BLOCK = Pattern.compile(
            "(?:(?<running><!-- keeps running -->\\n)|[Ss]ave this as `(?<file>[^`]+)`[^\\n]*\\n\\n)?"
                    + "^```(?<language>\\w*)\\n(?<body>.*?)^```$",
            Pattern.DOTALL | Pattern.MULTILINE);

    static List<Step> of(String page) {
        List<Step> steps = new ArrayList<>();
        Matcher block = BLOCK.matcher(page);
        while (block.find()) {
            String body = block.group("body");
            if (block.group("file") != null) {
                steps.add(new Step("cat > " + block.group("file") + " <<'EOF'\n" + body + "EOF\n", false, ""));
            } else if (block.group("language").equals("sh")) {
                steps.add(new Step(body, block.group("running") != null, ""));
            } else if (block.group("language").equals("text")) {
                Step last = steps.remove(steps.size() - 1);
                steps.add(new Step(last.commands, last.keepsRunning, last.output + body));
            }
        }
        return List.copyOf(steps);
    }

    /** What the output must look like. */
    Pattern shown() {
        return Pattern.compile(
                Arrays.stream(output.split("\\.\\.\\.", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }
}
