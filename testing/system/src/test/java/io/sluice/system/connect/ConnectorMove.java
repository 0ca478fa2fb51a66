/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the blocks of docs/guides/moving-connectors.md, which move the source {@code shop} and the sink {@code copy}. */
record ConnectorMove(Path folder, ConnectNode old, ConnectNode target) {
    private static final Pattern BLOCK = Pattern.compile("^```sh\\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);

    void stopAndSave() throws IOException {
        run(0);
        await().untilAsserted(() -> {
            JsonNode all = ConnectNode.JSON.readTree(run(1));
            for (String name : List.of("shop", "copy")) {
                assertThat(all.path(name).at("/status/connector/state").asText())
                        .isEqualTo("STOPPED");
                assertThat(all.path(name).at("/status/tasks")).isEmpty();
            }
        });
        run(2);
    }

    /** Stands for the editor of the guide's reader. */
    void replace(String name, Map<String, String> settings) throws IOException {
        ConnectNode.JSON.writeValue(folder.resolve(name + ".json").toFile(), settings);
    }

    void start() throws IOException {
        run(3);
        run(4);
    }

    private String run(int index) throws IOException {
        List<String> blocks = BLOCK.matcher(Files.readString(Checkout.file("docs/guides/moving-connectors.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).hasSize(5);
        String script = blocks.get(index)
                .replace("http://connect1:8083", old.http() + "/connect")
                .replace("http://127.0.0.1:8080", target.http());
        Command shell = Command.of("bash", "-ec", "cd \"$0\"\n" + script, folder.toString())
                .withEnvironment("PATH", SluiceProcess.launcher().getParent() + ":" + System.getenv("PATH"))
                .withEnvironment("SLUICE_JAVA_OPTS", JvmOptions.SLUICE)
                .withEnvironment("SLUICE_BOOTSTRAP", target.bootstrap());
        return String.join("\n", shell.run(""));
    }
}
