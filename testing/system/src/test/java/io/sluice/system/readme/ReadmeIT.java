/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README from top to bottom, and the examples of Kafka's clients that continue its quick start. */
class ReadmeIT {
    private static final Path PROGRAMS = Path.of(System.getProperty("sluice.client.programs", "clients"), "browser")
            .toAbsolutePath();
    private static final Path INSTALLED = Path.of(System.getProperty("sluice.clients", "target/clients"), "browser")
            .toAbsolutePath();
    private static final Pattern GREETINGS = Pattern.compile("hello\n");
    private static final Pattern NEWEST = Pattern.compile("hello\nhello again\n");

    @TempDir
    private Path folder;

    private String readme;
    private NewUser user;

    @BeforeEach
    void open() throws Exception {
        readme = Files.readString(Checkout.file("README.md"));
        user = new NewUser(folder);
    }

    @AfterEach
    void close() throws Exception {
        user.close();
    }

    @Test
    @Tag("slow")
    void itsCommandsDoWhatItShowsInTheirOrder() throws Exception {
        // Given
        List<Step> rest = followUntilThePageIsServed();
        Terminal page = user.browse("greetings.html", readme);
        page.awaitOutput(GREETINGS);

        // When
        follow(rest);

        // Then
        page.awaitOutput(NEWEST);
        user.terminal("LiveGreetings").awaitOutput(NEWEST);
    }

    @Test
    @Tag("browser")
    void itsPageIsLiveInChromium() throws Exception {
        List<Step> steps = followUntilThePageIsServed();

        Terminal page = user.type("NODE_PATH=" + INSTALLED.resolve("node_modules") + " node "
                + PROGRAMS.resolve("page.cjs") + " http://127.0.0.1:8000/greetings.html");

        page.awaitOutput(GREETINGS);
        user.follow(steps.get(indexOf(steps, "hello again")));
        page.awaitOutput(NEWEST);
    }

    @Test
    @Tag("clients")
    void kafkasClientsContinueTheQuickStart() throws Exception {
        List<Step> steps = Step.of(readme);
        follow(steps.subList(0, indexOf(steps, "http.server")));
        String guide = Files.readString(Checkout.file("docs/guides/kafka-clients.md"));

        user.follow(Step.of(guide).get(0));
        Terminal python = user.type("/usr/bin/python3 examples/greetings.py");

        python.awaitEnd();
        assertThat(python.screen()).isEqualTo("hello\nhello from Java\nhello from Python\n");
    }

    /** Returns the steps that are left. */
    private List<Step> followUntilThePageIsServed() throws Exception {
        List<Step> steps = Step.of(readme);
        int next = indexOf(steps, "http.server") + 1;
        follow(steps.subList(0, next));
        user.terminal("http.server").awaitOutput(Pattern.compile("Serving HTTP"));
        return steps.subList(next, steps.size());
    }

    private void follow(List<Step> steps) throws Exception {
        for (Step step : steps) {
            user.follow(step);
        }
    }

    private static int indexOf(List<Step> steps, String command) {
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).commands().contains(command)) {
                return i;
            }
        }
        throw new AssertionError("no command of the README has " + command);
    }
}
