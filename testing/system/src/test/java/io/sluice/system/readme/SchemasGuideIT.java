/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of docs/guides/schemas.md that need Connect. {@link GuidesIT} runs the others. */
@Tag("connect")
class SchemasGuideIT {
    private static final String MOVE = "## Move from";

    @TempDir
    private Path folder;

    private NewUser user;

    /** @param until empty for the end of the page */
    static String part(String from, String until) throws IOException {
        String page = Files.readString(Checkout.file("docs/guides/schemas.md"));
        return page.substring(page.indexOf(from), page.lastIndexOf(until));
    }

    @BeforeEach
    void open() throws Exception {
        user = new NewUser(folder);
        user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
        start("");
    }

    @AfterEach
    void close() throws Exception {
        user.close();
    }

    @Test
    void aRegistryMovesInAndOutWithItsIds() throws Exception {
        // Given a topic that validates, and whose records are mirrored before their schema
        start("--data old --kafka 127.0.0.1:9192 --http 127.0.0.1:8180");
        start("--data other --kafka 127.0.0.1:9292 --http 127.0.0.1:8280");
        user.type("""
                echo '"int"' | ./sluice schemas register counts-value - --type avro -b 127.0.0.1:9192
                ./sluice topics create counts --config confluent.value.schema.validation=true -b 127.0.0.1:9192
                echo 7 | ./sluice produce counts --value schema -b 127.0.0.1:9192
                ./sluice mirror create records --from 127.0.0.1:9192 --keep-names --topics counts
                ./sluice consume counts --follow --limit 1 --json
                """).awaitEnd();

        // When
        follow(part(MOVE, "## Move back"));
        user.type("echo '\"long\"' | ./sluice schemas register counts-value - --type avro")
                .awaitEnd();
        follow(part("## Move back", ""));

        // Then
        user.follow(new Step("""
                ./sluice consume counts --value schema
                curl -sS 127.0.0.1:8280/schemas | jq -c 'map([.version, .id])'
                """, false, "7\n[[1,1],[2,2]]\n"));
    }

    @Test
    void aSourceWritesAvro() throws Exception {
        // Given
        user.export("SLUICE_CONNECT_PASSWORD", "change-me");
        Terminal postgres =
                user.type(Path.of("postgres.sh").toAbsolutePath() + " \"$PWD/postgres\" -c wal_level=logical");
        user.typeOnline("./sluice connect install postgres").awaitEnd();
        postgres.awaitOutput(Pattern.compile("ready to accept connections"));
        user.type("psql -q -h \"$PWD/postgres\" -U postgres -f examples/connect/shop.sql")
                .awaitEnd();

        // When
        follow(part("## Connectors", MOVE));

        // Then
        assertThat(user.terminal("--format avro").screen()).contains("\"after\":{\"item\":\"apples\"");
    }

    private void start(String options) throws Exception {
        String quickWorker = "-D 'sluice.connect.java.options=" + JvmOptions.CONNECT + "' ";
        user.follow(new Step("./sluice start " + quickWorker + options, true, "Sluice ... ready"));
    }

    private void follow(String part) throws Exception {
        for (Step step : Step.of(part)) {
            String commands = step.commands()
                    .replace("kafka:9092", "127.0.0.1:9192")
                    .replace("registry:8081", "127.0.0.1:8180")
                    .replace("other:9092", "127.0.0.1:9292")
                    .replaceFirst(".*mirror finish.*", "until $0 --quiet-for 1; do sleep 1; done");
            user.type(commands).awaitEnd();
        }
    }
}
