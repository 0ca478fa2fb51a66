/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README from top to bottom, and what else is in {@code examples/}. */
class ReadmeIT {
    private static final Path PROGRAMS = Path.of(System.getProperty("sluice.client.programs", "clients"), "browser")
            .toAbsolutePath();
    private static final Path INSTALLED = Path.of(System.getProperty("sluice.clients", "target/clients"), "browser")
            .toAbsolutePath();
    private static final Pattern PAGE = Pattern.compile("<(http://\\S+\\.html)>");
    private static final Pattern GREETINGS = Pattern.compile("hello\nhello from Java\nhello from curl\n");
    private static final Pattern NEWEST = Pattern.compile("hello from curl\nhello again\n");

    @TempDir
    private Path folder;

    private String readme;
    private NewUser user;

    @BeforeEach
    void open() throws Exception {
        // ConnectorsIT runs the part that needs PostgreSQL.
        readme = ConnectorsIT.SECTION
                .matcher(Files.readString(Checkout.file("README.md")))
                .replaceFirst("");
        user = new NewUser(folder);
    }

    @AfterEach
    void close() throws Exception {
        user.close();
    }

    @Test
    @Tag("slow")
    void itsCommandsDoWhatItShowsInTheirOrder() throws Exception {
        // Given: Node in the place of a browser
        String browser = "node --no-warnings --experimental-websocket " + PROGRAMS.resolve("without-browser.mjs");

        // When
        List<Step> steps = Step.of(readme);
        int served = indexOf(steps, "http.server");
        follow(steps.subList(0, served + 1));
        Terminal page = user.type(browser + " " + page());
        page.awaitOutput(GREETINGS);
        int secured = indexOf(steps, "security init");
        follow(steps.subList(served + 1, secured));

        // Then
        page.awaitOutput(NEWEST);
        user.terminal("LiveGreetings").awaitOutput(NEWEST);
        user.type(browser + " " + page().replace("greetings", "invoices"))
                .awaitOutput(Pattern.compile("\\Ainvoice 3\n"));
        assertShown("Invoices.java", "public class");
        assertShown("invoices.html", "<ol");
        user.type(browser + " " + page().replace("greetings", "count"))
                .awaitOutput(Pattern.compile("4 greetings, the longest has 15 characters\n"));
        assertShown("count.html", "<p");
        secure(steps.subList(secured, steps.size()));
    }

    /** The last part ends the broker that the others use. */
    private void secure(List<Step> steps) throws Exception {
        user.follow(steps.get(0));
        user.stop("./sluice start");
        follow(steps.subList(1, steps.size()));

        List<String> printed = user.terminal("security init")
                .screen()
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(String::strip)
                .toList();
        assertThat(steps.get(1).commands()).isEqualTo(printed.get(0) + "\n");
        user.type(printed.get(1)).awaitEnd();
        user.type("curl -sS --fail --cacert secure/ca.pem -u admin:$(cat secure/admin.password)"
                        + " https://localhost:8080/v1/topics/greetings")
                .awaitEnd();
        user.follow(new Step(
                "./sluice connect list --client-config secure/client.properties", false, "no connectors yet...\n"));
    }

    private void assertShown(String example, String from) throws IOException {
        String code = Files.readString(Checkout.file("examples/" + example));
        assertThat(readme).contains(code.substring(code.indexOf(from)));
    }

    @Test
    @Tag("browser")
    void itsPageIsLiveInChromium() throws Exception {
        List<Step> steps = Step.of(readme);
        follow(steps.subList(0, indexOf(steps, "http.server") + 1));

        Terminal page = user.type("NODE_PATH=" + INSTALLED.resolve("node_modules") + " node "
                + PROGRAMS.resolve("page.cjs") + " " + page());

        page.awaitOutput(GREETINGS);
        user.follow(steps.get(indexOf(steps, "hello again")));
        page.awaitOutput(NEWEST);
    }

    @Test
    @Tag("clients")
    void theExampleInPython() throws Exception {
        List<Step> steps = Step.of(readme);
        follow(steps.subList(0, indexOf(steps, "java")));

        Terminal python = user.type("/usr/bin/python3 examples/greetings.py");

        python.awaitEnd();
        assertThat(python.screen()).isEqualTo("hello\nhello from Python\n");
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

    /** Where the README says the page is. */
    private String page() {
        Matcher link = PAGE.matcher(readme);
        assertThat(link.find()).as("the README links to its page").isTrue();
        return link.group(1);
    }
}
