/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.clients.Installed;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Somebody with a checkout that nothing has run in yet, who does what the README says. Every block is typed in a terminal of its own. */
final class NewUser {
    /** What the README uses of a checkout; the rest of the folder is what its commands leave there. */
    private static final List<String> CHECKOUT = List.of("sluice", "deploy", "examples");

    private final Path folder;
    private final PrivateNetwork network = PrivateNetwork.create();
    private final Deque<Terminal> terminals = new ArrayDeque<>();

    /** Python keeps back what it prints where there is no real terminal. */
    private final Map<String, String> environment = new HashMap<>(Map.of("PYTHONUNBUFFERED", "1"));

    NewUser(Path folder) throws IOException {
        this.folder = folder;
        for (String name : CHECKOUT) {
            Files.createSymbolicLink(folder.resolve(name), Checkout.file(name).toRealPath());
        }
    }

    /** Types the commands and compares what they print. The terminal stays open if they keep running. */
    void follow(Step step) throws Exception {
        compare(step, type(step.commands()));
    }

    /** The same for each step, outside the private network. */
    void followOnline(List<Step> steps) throws Exception {
        assertThat(steps).isNotEmpty();
        for (Step step : steps) {
            compare(step, typeOnline(step.commands()));
        }
    }

    private static void compare(Step step, Terminal terminal) throws Exception {
        if (step.keepsRunning()) {
            terminal.awaitOutput(step.shown());
        } else {
            terminal.awaitEnd();
            assertThat(terminal.screen()).as(step.commands()).matches(step.shown());
        }
    }

    Terminal type(String commands) throws IOException {
        return open(network.wrapper(), commands);
    }

    /** For commands that download something, which the private network does not allow. */
    Terminal typeOnline(String commands) throws IOException {
        return open(List.of(), commands);
    }

    void serveExamples() throws Exception {
        follow(new Step("python3 -m http.server --bind 127.0.0.1 --directory examples", true, "Serving HTTP"));
    }

    /** Opens an example that the text shows and links to. Node takes the place of a browser, and prints what the page displays. */
    Terminal browse(String example, String text) throws IOException {
        String address = "http://127.0.0.1:8000/" + example;
        String code = Files.readString(Checkout.file("examples/" + example));
        assertThat(text).contains(address, code.substring(code.indexOf("<script")));
        return type("node --no-warnings " + Installed.program("browser/without-browser.mjs") + " " + address);
    }

    /** Sets a variable for all later terminals. */
    void export(String name, String value) {
        environment.put(name, value);
    }

    private Terminal open(List<String> wrapper, String commands) throws IOException {
        Terminal terminal = Terminal.open(folder, wrapper, environment, commands);
        terminals.push(terminal);
        return terminal;
    }

    /** The last one in which something like that was typed. */
    Terminal terminal(String command) {
        return terminals.stream()
                .filter(terminal -> terminal.commands().contains(command))
                .findFirst()
                .orElseThrow();
    }

    /** Ends the last terminal in which something like that was typed. */
    void stop(String command) {
        Terminal terminal = terminal(command);
        terminals.remove(terminal);
        terminal.close();
    }

    /** Stops whatever still runs. */
    void close() throws Exception {
        try {
            // these nodes belong to no terminal, and a step that failed leaves them
            type("deploy/local-cluster.sh stop || true").awaitEnd();
        } finally {
            terminals.forEach(Terminal::close);
            network.close();
        }
    }
}
