/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the tables of a page in {@code docs} equal to the code. {@code -Dsluice.docs.write=true} rewrites them. */
public final class GeneratedTables {
    private GeneratedTables() {}

    /** Turns {@code LIST_OFFSETS} into {@code ListOffsets}. */
    public static String apiName(Enum<?> api) {
        return Stream.of(api.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    /** @param tables by the name in the comments that enclose them */
    public static void check(String file, Map<String, String> tables) throws IOException {
        Path path = Path.of("..", "docs", "reference", file);
        String page = Files.readString(path);
        String expected = page;
        for (Map.Entry<String, String> table : tables.entrySet()) {
            String begin = "<!-- begin: " + table.getKey() + " -->\n";
            String end = "<!-- end: " + table.getKey() + " -->";
            assertThat(expected).contains(begin).contains(end);
            int from = expected.indexOf(begin) + begin.length();
            expected = expected.substring(0, from) + table.getValue() + expected.substring(expected.indexOf(end));
        }
        if (Boolean.getBoolean("sluice.docs.write")) {
            Files.writeString(path, expected);
        } else {
            assertThat(page).as("run this test with -Dsluice.docs.write=true").isEqualTo(expected);
        }
    }
}
