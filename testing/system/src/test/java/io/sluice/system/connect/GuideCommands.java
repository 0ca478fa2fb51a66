/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.clients.Command;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The commands in the {@code sh} blocks of a guide, for a test that has its own work to do between them. */
final class GuideCommands {
    private static final Pattern BLOCK = Pattern.compile("^```sh\\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);

    private final List<String> lines;
    private final Map<String, String> words;
    private final Set<String> used = new HashSet<>();

    /** @param words what stands in the test for the guide's addresses and files */
    GuideCommands(String guide, Map<String, String> words) throws IOException {
        this.words = words;
        lines = BLOCK.matcher(Files.readString(Checkout.file("docs/guides/" + guide)))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
    }

    /** The one command that begins like this. */
    Command command(String start) {
        List<String> found = lines.stream()
                .filter(line -> line.startsWith("sluice " + start))
                .toList();
        assertThat(found).as("sluice %s among %s", start, lines).hasSize(1);
        used.addAll(found);
        return ConnectNode.command(Arrays.stream(found.get(0).split(" ", -1))
                .skip(1)
                .map(word -> words.getOrDefault(word, word))
                .toArray(String[]::new));
    }

    void assertAllWereUsed() {
        assertThat(used).containsAll(lines);
    }
}
