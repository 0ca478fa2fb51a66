/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownSecretsTest {
    private Instant now = Instant.EPOCH;
    private final KnownSecrets known = new KnownSecrets(() -> now);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "correct-horse-1 | xcorrect-horse-1x | x[hidden]x",
                "postgres | org.postgresql: user postgres | org.postgresql: user [hidden]",
                "abc | abc | abc",
                "pg://me:two words@db?from=a@b | wrong: two words | wrong: [hidden]",
                "jdbc:x://db:5432/a?password=p@ss1 | wrong: p@ss1 | wrong: [hidden]",
                "pg://me:p%40ss+1@db/shop | cannot open pg://me:p%40ss+1@db/shop! | cannot open [hidden]!",
                "pg://me:p%40ss+1@db/shop | p@ss+1 or p%40ss+1 at db | [hidden] or [hidden] at db",
                "jdbc:x://db?user=me&password=100%&a=b | wrong: 100% | wrong: [hidden]",
                "Module required username=\"me\" password=\"a b c\"; | me, a b c | me, [hidden]"
            })
    void aSecretAndThePasswordsInItAreHidden(String secret, String text, String shown) {
        known.add(secret);

        assertThat(known.hide(text)).isEqualTo(shown);
    }

    @Test
    void aLineThatIsTooLongToHoldBackIsRedactedToo() throws Exception {
        known.add("hunter2");
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        OutputStream out = new RedactedOutput(log, known);

        out.write(("hunter2 " + "x".repeat(1 << 20)).getBytes(UTF_8));
        out.write('x');

        assertThat(log.toString(UTF_8)).startsWith("[hidden] x");
    }

    @Test
    void secretsThatOverlapLeaveNoRest() {
        known.add("aaaaaaaa-shared");
        known.add("shared-bbbbbbbb");

        assertThat(known.hide("<aaaaaaaa-shared-bbbbbbbb>")).isEqualTo("<[hidden]>");
    }

    @Test
    void onlyTheSecretOfAValidationIsForgotten() {
        known.add("running");
        known.addForValidation("running");
        known.addForValidation("mistyped");
        assertThat(known.hide("running mistyped")).isEqualTo("[hidden] [hidden]");

        now = now.plusSeconds(601);

        assertThat(known.hide("running mistyped")).isEqualTo("[hidden] mistyped");
    }

    @Test
    void outputIsRedactedWhenItComesByteByByteAndASecretHasSeveralLines() throws Exception {
        known.add("MIIEvQIBADANBgkq\r\nhkiG9w0BAQEFüSCB");
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        OutputStream out = new RedactedOutput(log, known);

        for (byte b : "kéy: MIIEvQIBADANBgkq\nhkiG9w0BAQEFüSCB.\n".getBytes(UTF_8)) {
            out.write(b);
            out.flush();
        }

        assertThat(log.toString(UTF_8)).isEqualTo("kéy: [hidden]\n[hidden].\n");
    }
}
