/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.JvmOptions;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code sluice connect} with a real PostgreSQL: the guide's first example, bad input, and the rest of the guide. */
@Tag("connect")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConnectorsIT {
    private static final String SHOP = "postgres://debezium@127.0.0.1/shop";
    private static final String CREATE = "./sluice connect create ";

    @TempDir
    private static Path folder;

    private static NewUser user;
    private static String firstExample;
    private static List<Step> guide;

    @BeforeAll
    static void start() throws Exception {
        String text = Files.readString(Checkout.file("docs/guides/connectors.md"));
        firstExample = text.substring(0, text.indexOf("## Write to another system"));
        guide = Step.of(text);
        user = new NewUser(folder);
        user.export("PGHOST", folder.resolve("postgres").toString());
        user.export("PGUSER", "postgres");
        user.export("SLUICE_CONNECT_PASSWORD", "change-me");
        user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);

        Terminal postgres = postgres("postgres", "-c wal_level=logical");
        Terminal node = user.type("./sluice start -D 'sluice.connect.java.options=" + JvmOptions.CONNECT + "'");
        // All plugins at once, because a later one would restart the worker.
        for (String install : guide.stream()
                .filter(ConnectorsIT::installs)
                .map(Step::commands)
                .toList()) {
            user.typeOnline(install).awaitEnd();
        }
        postgres.awaitOutput(Pattern.compile("ready to accept connections"));
        user.serveExamples();
        node.awaitOutput(Pattern.compile(" ready: "));
        user.follow(Step.of(firstExample).get(0));
    }

    @AfterAll
    static void stop() throws Exception {
        user.close();
    }

    @Test
    @Order(1)
    void theGuideBringsATableIntoAPage() throws Exception {
        // When: the first step has created the table
        for (Step step : Step.of(firstExample).stream().skip(1).toList()) {
            long began = System.nanoTime();
            follow(step);
            if (step.commands().startsWith(CREATE)) {
                System.out.println("The first create took "
                        + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
            }
        }
        Terminal page = user.browse("stock.html", firstExample);

        // Then: the change of the guide, and one that happens while the page is open
        page.awaitOutput(Pattern.compile("\"apples\",\"quantity\":9}"));
        sql("INSERT INTO stock VALUES ('plums', 3)");
        page.awaitOutput(Pattern.compile("(?s)\"pears\",\"quantity\":20}.*\"plums\",\"quantity\":3}"));
    }

    @Test
    @Order(2)
    void eachProblemIsOneLineAndNothingIsCreated() throws Exception {
        // Given
        postgres("replica", "-p 5433").awaitOutput(Pattern.compile("ready to accept connections"));
        user.type("psql -q -h \"$PWD/replica\" -p 5433 -f examples/connect/shop.sql")
                .awaitEnd();
        sql("CREATE TABLE notes (line text)");
        String file = Files.readString(Checkout.file("examples/connect/shop.json"));
        Files.writeString(
                folder.resolve("windows.json"),
                "\uFEFF" + file.replace("5432", "5433").replace("\n", "\r\n"),
                UTF_16LE);
        String tables = "'Stock,notes,x\"; DROP TABLE stock; --.*'";

        // When, Then
        refused(
                List.of(
                        CREATE + "a --from postgres://debezium@127.0.0.1:1/shop",
                        "echo wrong-word | env -u SLUICE_CONNECT_PASSWORD " + CREATE + "b --from " + SHOP,
                        CREATE + "c --file windows.json",
                        CREATE + "d --from " + SHOP + " --tables " + tables,
                        CREATE + "e --from mysql://debezium@127.0.0.1/shop"),
                """
                sluice: cannot connect to 127.0.0.1:1: Connection to 127.0.0.1:1 refused...
                sluice: cannot connect to 127.0.0.1:5432: FATAL: password authentication failed for user "debezium"
                sluice: PostgreSQL has wal_level=replica; run ALTER SYSTEM SET wal_level = logical, and restart it
                sluice: the table public.Stock does not exist (did you mean public.stock?)
                sluice: the table x"; DROP TABLE stock; --.* does not exist
                sluice: debezium may not read public.notes; grant SELECT on it, and USAGE on its schema
                sluice: public.notes has no primary key, so PostgreSQL would refuse to update or delete its rows...
                sluice: debezium can't publish the changes; run as a superuser: CREATE PUBLICATION sluice_d FOR TABLE public.notes
                sluice: the plugin mysql is missing on node 1; run there: sluice connect install mysql
                """);
        user.follow(new Step("curl -sS 127.0.0.1:8080/connect/connectors", false, "[\"shop\"]\n"));
        assertThat(sql("SELECT slot_name FROM pg_replication_slots")).isEqualTo("sluice_shop\n");
    }

    @Test
    @Order(3)
    void theGuideContinuesAndEndsWithStatementsThatRemoveTheSlot() throws Exception {
        // Given
        List<String> done = Step.of(firstExample).stream().map(Step::commands).toList();

        // When
        for (Step step : guide) {
            if (!done.contains(step.commands())) {
                follow(step);
            }
        }

        // Then
        user.terminal("connect delete").screen().lines().skip(2).forEach(ConnectorsIT::sql);
        assertThat(sql("SELECT slot_name FROM pg_replication_slots")).isEqualTo("audit\n");
        user.follow(new Step(
                "psql -At reports -c 'SELECT * FROM stock ORDER BY 1'", false, "apples|9\npears|20\nplums|3\n"));
    }

    @Test
    @Order(4)
    void aTaskThatCannotStartGivesItsRootCause() throws Exception {
        refused(List.of(CREATE + "f --from " + SHOP + " table.include.list=none"), """
                sluice: no table matches none of table.include.list
                sluice: f was created, but has failed and will be retried: ...no table matches the source's filters...
                """);
    }

    @Test
    @Order(5)
    void theOtherCommandsChangeAConnectorThatPublishesItsOwnTables() throws Exception {
        // Given: a partitioned table, and one that its name would match as a pattern
        sql("""
                GRANT CREATE ON DATABASE shop TO debezium; GRANT CREATE ON SCHEMA public TO debezium; SET ROLE debezium;
                CREATE TABLE "a+" (id int PRIMARY KEY, price numeric(5, 2)) PARTITION BY HASH (id);
                CREATE TABLE part PARTITION OF "a+" FOR VALUES WITH (MODULUS 1, REMAINDER 0);
                CREATE TABLE aa (id int PRIMARY KEY)""");
        String typed = "(until grep -qs Password typescript; do sleep 0.1; done; echo change-me) | env -u"
                + " SLUICE_CONNECT_PASSWORD script -qefc \"" + CREATE + "my-own --from " + SHOP + " --tables a+\"";
        Terminal prompt = user.type(typed);
        prompt.awaitEnd();
        assertThat(prompt.screen()).contains("changes go to my-own.public.a_").doesNotContain("change-me");
        sql("INSERT INTO \"a+\" VALUES (1, 2.50)");

        // When, Then
        user.follow(new Step("""
                ./sluice consume my-own.public.a_ --follow --limit 1 | grep -o '"price":"2.50"'
                ./sluice connect plugins
                ./sluice connect describe my-own | grep password
                ./sluice connect offsets my-own --json > offsets.json
                ./sluice connect offsets my-own --file offsets.json --yes
                ./sluice connect offsets my-own --reset --yes
                ./sluice consume my-own.public.a_ --follow --limit 2 | wc -l
                ./sluice connect configure my-own --secret database.password poll.interval.ms=50
                ./sluice connect describe my-own | grep secrets
                ./sluice connect restart my-own
                psql -At shop -c "SELECT tablename FROM pg_publication_tables WHERE pubname ~ 'my_own'"
                """, false, """
                "price":"2.50"
                PLUGIN...
                jdbc...
                postgres...
                  database.password = (hidden)
                changed the offsets of my-own
                reset the offsets of my-own
                2
                sluice: no record is sent when a partition of public.a+ is truncated...
                changed my-own: 1 task running
                  sluice.secrets = database.password
                restarted my-own: 1 task running
                a+
                """));
        refused(List.of("./sluice connect configure my-own slot.name=other"), """
                sluice: no record is sent when a partition of public.a+ is truncated...
                sluice: my-own was changed, but has failed and will be retried: ...slot other is gone...
                """);
    }

    @Test
    @Order(6)
    void theHeartbeatOfTheGuideMovesTheSlotOfAQuietTable() throws Exception {
        // Given
        sql("CREATE PUBLICATION sluice_quiet FOR TABLE stock");
        user.type(CREATE + "quiet --from " + SHOP + " --tables public.stock").awaitEnd();
        String heartbeat = guide.stream()
                .map(Step::commands)
                .filter(commands -> commands.contains("heartbeat"))
                .findFirst()
                .orElseThrow();
        user.type(heartbeat.replace("shop", "quiet").replace("60000", "500")).awaitEnd();

        // When
        sql("CREATE TABLE busy AS SELECT generate_series(1, 1000)");

        // Then
        String written = sql("SELECT pg_current_wal_lsn()").strip();
        String passed = "SELECT confirmed_flush_lsn >= '%s' FROM pg_replication_slots WHERE slot_name = 'sluice_quiet'";
        await().untilAsserted(() -> assertThat(sql(passed.formatted(written))).isEqualTo("t\n"));
    }

    private static Terminal postgres(String data, String options) throws IOException {
        return user.type(Path.of("postgres.sh").toAbsolutePath() + " \"$PWD/" + data + "\" " + options);
    }

    private static boolean installs(Step step) {
        return step.commands().contains("connect install");
    }

    private static void follow(Step step) throws Exception {
        if (installs(step)) {
            return;
        } else if (step.output().isEmpty()) {
            user.type(step.commands()).awaitEnd();
        } else {
            user.follow(step);
        }
    }

    /** Runs the commands side by side. Each must end with exit code 1. */
    private static void refused(List<String> commands, String lines) throws Exception {
        List<Terminal> terminals = new ArrayList<>();
        for (String command : commands) {
            terminals.add(user.type(command + " && exit 3; [ $? = 1 ]"));
        }
        StringBuilder screens = new StringBuilder();
        for (Terminal terminal : terminals) {
            terminal.awaitEnd();
            screens.append(terminal.screen());
        }
        assertThat(screens).matches(new Step("", false, lines).shown());
    }

    private static String sql(String statements) {
        try {
            Terminal psql = user.type("psql -qAt -v ON_ERROR_STOP=1 shop <<'END'\n" + statements + "\nEND");
            psql.awaitEnd();
            return psql.screen();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
