/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.regex;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Seed;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbedPatternTest {
    private static final List<String> PARTS = List.of(
            ("a b a b . ( ( ) ) ) (?: (?= (?! (?<= (?> (?<n> (?i) | | ? * + {2} {0,2} ^ $ [ [^ ] ] - && } # \n \\b \\1"
                            + " \\k<n> \\Q \\E \\( \\\\ \\d \\pL \\p{L} \\x{61} \\c(")
                    .split(" ", -1));
    private static final List<String> CHARACTERS = List.of("a", "a", "b", "A", "(", "]", "|", "?", "=", "\\", " ", "1");

    private final Random random = new Random(Seed.get());

    @Test
    void probesChangeNoMatchOfARandomPattern() {
        for (int i = 0; i < 50_000; i++) {
            String written = (i % 5 == 0 ? "(?x) " : "") + any(PARTS);
            String text = any(CHARACTERS);
            List<String> expected;
            try {
                expected = matches(Pattern.compile(written), text);
            } catch (PatternSyntaxException | NullPointerException invalid) {
                // Java accepts some classes that end in &&, and then fails to match with them.
                continue;
            }

            assertThat(matches(ProbedPattern.compile(written), text))
                    .as("%s in %s", written, text)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(?x)[ ^+]",
                "(?x)[#\n^+]",
                "(?x)#\\Q\n+",
                "(?x)#\\Q\r\\E\\+",
                "(?x)\\Q# \n\\E",
                "(#)?\\1?\\Q1\\E",
                "\\01\\Q1\\E|\\+"
            })
    void quotesAndFreeSpacesChangeNoMatch(String written) {
        String text = "+# \n1\t";

        assertThat(matches(ProbedPattern.compile(written), text))
                .isNotEmpty()
                .isEqualTo(matches(Pattern.compile(written), text));
    }

    private String any(List<String> parts) {
        return random.ints(random.nextInt(9), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .flatMap(match -> IntStream.rangeClosed(0, match.groupCount())
                        .mapToObj(group -> match.start(group) + "-" + match.end(group)))
                .toList();
    }
}
