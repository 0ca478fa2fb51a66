/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.engine.secret.SecretCipher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReferencesTest {
    private final SecretCipher cipher = new SecretCipher(new byte[32]);
    private final List<String> secrets = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    @TempDir
    Path folder;

    private Map<String, String> resolve(Map<String, String> settings) throws Exception {
        Path allowed = Files.createDirectories(folder.resolve("allowed"));
        Files.writeString(allowed.resolve("db"), "\uFEFFpassword=grüße\r\nuser=me\r\n");
        Files.writeString(allowed.resolve("wide"), "password=x", UTF_16);
        Files.writeString(folder.resolve("other"), "password=x");
        ExternalSecrets external =
                new ExternalSecrets(List.of(allowed), List.of("DB", "UNSET"), Map.of("DB", "$1\\", "HOME", "/"));
        return new References(cipher, external, Map.of("bootstrap.servers", "here:1"))
                .resolve("shop", settings, secrets::add, failure -> failures.add(failure.getMessage()));
    }

    @Test
    void everyKindOfReferenceIsResolvedOnce() throws Exception {
        Map<String, String> resolved = resolve(Map.of(
                "a",
                "${sluice:" + cipher.encrypt("shop", "a", "${env:DB}") + "}",
                "b",
                "<${env:DB}|${file:" + folder + "/allowed/db:password}>",
                "c",
                "${login:" + cipher.encrypt("shop", "c", "jaas") + "}",
                "d",
                "${node:bootstrap.servers}",
                "e",
                "${node:ssl.truststore.type}",
                "f",
                "${topic}-${other:x}"));

        assertThat(resolved)
                .isEqualTo(Map.of(
                        "a", "${env:DB}", "b", "<$1\\|grüße>", "c", "jaas", "d", "here:1", "f", "${topic}-${other:x}"));
        assertThat(secrets).containsExactlyInAnyOrder("${env:DB}", "$1\\", "grüße", "jaas");
        assertThat(failures).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "${env:HOME} | add HOME to sluice.connect.secret.variables",
                "${env:UNSET} | without the variable UNSET",
                "${file:@/other:password} | to sluice.connect.secret.folders",
                "${file:@/allowed/../other:password} | to sluice.connect.secret.folders",
                "${file:@/allowed/db:pin} | has no key pin",
                "${file:@/allowed/gone:pin} | there is no file",
                "${file:@/allowed/wide:password} | must be saved as UTF-8",
                "${file:db} | ${file:PATH:KEY}",
                "${sluice:AAAA} | enter it again"
            })
    void aReferenceWithoutAValueNamesTheSettingAndTheReason(String reference, String reason) throws Exception {
        Map<String, String> settings = Map.of("db.password", reference.replace("@", folder.toString()));

        assertThat(resolve(settings)).isEqualTo(settings);
        assertThat(failures).singleElement().asString().contains("db.password", reason);
    }

    @Test
    void aTaskKeepsAReferenceThatContainsAWeakPassword() {
        KnownSecrets known = new KnownSecrets(InstantSource.system());
        known.add("password");
        Map<String, String> task = Map.of("pin", "${file:db:password}");

        assertThat(TaskSecrets.encrypt(cipher, "shop", task, Map.of(), known)).isEqualTo(task);
    }

    @Test
    void aSecretThatATaskGetsUnderAnotherNameIsEncryptedForThatName() throws Exception {
        KnownSecrets known = new KnownSecrets(InstantSource.system());
        known.add("debezium");
        Map<String, String> task =
                Map.of("dsn", "me:debezium@db", "user", "debezium", "task.class", "io.debezium.Task", "table", "stock");

        Map<String, String> stored = TaskSecrets.encrypt(cipher, "shop", task, Map.of("user", "debezium"), known);

        assertThat(stored.entrySet())
                .filteredOn(setting -> setting.getValue().startsWith("${sluice:"))
                .extracting(Map.Entry::getKey)
                .containsExactly("dsn");
        assertThat(resolve(stored)).isEqualTo(task);
    }
}
