/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Findings;
import io.sluice.settings.InvalidConfigException;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.SettingsSource;
import io.sluice.settings.value.Secret;
import io.sluice.testing.LogLines;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FirstUsersTest {
    @Test
    void passwordsMayBeQuotedSaltedOrInAFile(@TempDir Path folder) throws IOException {
        Secret password = Secret.of("a,b]=c");
        Path file = Files.writeString(folder.resolve("password"), "a,b]=c\n");
        String salted = Base64.getEncoder()
                .encodeToString(ScramMechanism.SHA_256
                        .saltedPassword(password, Secret.of("salt"), 4096)
                        .bytes());

        Users users = FirstUsers.parse(
                "f",
                List.of(
                        "# comment",
                        "",
                        "SCRAM-SHA-512=[name=a,password=\"a,b]=c\",iterations=5000]",
                        "SCRAM-SHA-256=[name=a,password=${file:" + file + "}]",
                        "SCRAM-SHA-256=[name=b,salt=\"c2FsdA==\",saltedpassword=" + salted + "]"));

        assertThat(users.credentials("a"))
                .allMatch(one -> one.accepts(password))
                .map(ScramCredential::iterations)
                .containsExactly(4096, 5000);
        assertThat(users.credentials("b")).singleElement().matches(one -> one.accepts(password));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password=MARK]",
                "name=a,password=MARK",
                "name=a,password=x,MARK]",
                "name=a,password=]",
                "name=a,password=MARK,iterations=1]",
                "name=a,password=x,iterations=MARK]",
                "name=a,saltedpassword=MARK]",
                "name=a,salt=MARK,saltedpassword=MARK]",
                "name=a,salt=MARK!,password=x]"
            })
    void anErrorNamesTheLineWithoutQuotingIt(String fields) {
        assertThatThrownBy(() -> FirstUsers.parse("f", List.of("", "SCRAM-SHA-256=[" + fields)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith("f, line 2: ")
                .hasMessageNotContaining("MARK");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-8, false"})
    void theFileIsReadAsEditorsSaveIt(Charset charset, boolean marked, @TempDir Path folder) throws IOException {
        String text = (marked ? "\uFEFF" : "") + "SCRAM-SHA-256=[name=a,password=Köln]\r\n# für alle\r\n";
        Path file = Files.writeString(folder.resolve("users"), text, charset);

        Users users = FirstUsers.read(BrokerSettings.parse(Map.of("sluice.security.bootstrap.file", file.toString()))
                .security());

        assertThat(users.credentials("a")).singleElement().matches(one -> one.accepts(Secret.of("Köln")));
    }

    @Test
    void latin1IsRefusedOutsideComments(@TempDir Path folder) throws IOException {
        String text = "# für alle\nSCRAM-SHA-256=[name=a,password=#Köln]\n";
        Path file = Files.writeString(folder.resolve("users"), text, StandardCharsets.ISO_8859_1);
        SecuritySettings settings = BrokerSettings.parse(Map.of("sluice.security.bootstrap.file", file.toString()))
                .security();

        assertThatThrownBy(() -> FirstUsers.read(settings))
                .hasMessageEndingWith(file + ": line 2 is not UTF-8; save the file as UTF-8");
    }

    @Test
    void onlyANewClusterNeedsTheFile(@TempDir Path folder) {
        String missing = folder.resolve("deleted").toString();
        SecuritySettings settings = BrokerSettings.parse(Map.of("sluice.security.bootstrap.file", missing))
                .security();

        assertThatThrownBy(() -> FirstUsers.read(settings)).isInstanceOf(InvalidConfigException.class);
        assertThat(FirstUsers.readAgain(settings).names()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void aNewNodeWithoutUsersWarnsOnce(String mechanism) {
        Map<String, String> values = Map.of(
                "listeners", "ONCE://127.0.0.1:0",
                "listener.security.protocol.map", "ONCE:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", mechanism);
        Findings findings = new Findings();
        BrokerSettings settings = BrokerSettings.read(Map.of(), List.of(new SettingsSource("", values)), findings);

        try (LogLines log = new LogLines(FirstUsers.class.getName())) {
            FirstUsers.warnIfMissing(settings.security(), Users.EMPTY);

            assertThat(findings.warnings()).singleElement().asString().contains("ONCE", "users");
            assertThat(log.containing("ONCE")).isEmpty();
        }
    }

    @Test
    void aListenerToWhichNobodyCanLogInIsNamed() {
        SecuritySettings settings = BrokerSettings.parse(Map.of(
                        "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                        "sasl.enabled.mechanisms", "SCRAM-SHA-256",
                        "sluice.security.bootstrap.file", "empty"))
                .security();
        Users one = FirstUsers.parse("f", List.of("SCRAM-SHA-256=[name=a,password=b]"));

        try (LogLines log = new LogLines(FirstUsers.class.getName())) {
            FirstUsers.warnIfMissing(settings, Users.EMPTY);
            FirstUsers.warnIfMissing(settings, one);
            FirstUsers.warnIfMissing(settings, one.with(Map.of("a", List.of())));

            assertThat(log.containing("nobody can log in to the listener SASL_PLAINTEXT"))
                    .satisfiesExactly(
                            never -> assertThat(never).contains("sluice.security.bootstrap.file=empty: can't be read"),
                            deleted -> assertThat(deleted).contains("they were deleted"));
        }
    }
}
