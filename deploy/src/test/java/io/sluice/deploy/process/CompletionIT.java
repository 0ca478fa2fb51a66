/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Requirement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script that the distribution brings for bash and zsh, in a bash that is asked what it would offer. */
class CompletionIT {
    private static final Path SCRIPT =
            Distribution.launcher().resolveSibling("../completion/sluice.bash").normalize();

    /** Does what bash does when somebody presses the tabulator behind these words. */
    private static final String TABULATOR = """
            source "$1"
            shift
            COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE="$*" COMP_POINT=${#COMP_LINE}
            compopt() { :; }
            "$(complete -p sluice | sed 's/.* -F \\([^ ]*\\) .*/\\1/')"
            printf '%s\\n' "${COMPREPLY[@]}"
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sluice to | topics",
                "sluice cluster un | unregister",
                "sluice cluster upgrade --dr | --dry-run",
                "sluice topics create t --part | --partitions",
                "sluice connect create c --tab | --tables",
                "sluice start --see | --seeds",
            })
    void whatCanFollowIsOffered(String typed, String offered) throws Exception {
        assertThat(tabulator(typed.split(" "))).containsExactly(offered);
    }

    @Test
    void commandsAreOfferedWhereNothingIsTypedYet() throws Exception {
        assertThat(tabulator("sluice", "")).contains("start", "topics", "produce", "consume", "groups", "cluster");
    }

    @Test
    void theCommandPrintsTheSameScript() throws Exception {
        assertThat(Distribution.run("completion").succeeded().text()).isEqualTo(Files.readString(SCRIPT));
    }

    private static List<String> tabulator(String... typed) throws Exception {
        Requirement.BASH.check();
        List<String> words = new ArrayList<>(List.of("bash", "-c", TABULATOR, "bash", SCRIPT.toString()));
        words.addAll(List.of(typed));
        Process bash = new ProcessBuilder(words).redirectErrorStream(true).start();
        List<String> lines =
                new String(bash.getInputStream().readAllBytes(), UTF_8).lines().toList();
        assertThat(bash.waitFor()).as("%s", lines).isZero();
        return lines;
    }
}
