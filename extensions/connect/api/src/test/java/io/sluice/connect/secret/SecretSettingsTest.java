/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.engine.secret.SecretCipher;
import io.sluice.engine.secret.SecretSyntax;
import io.sluice.http.route.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretSettingsTest {
    private final SecretCipher cipher = new SecretCipher(new byte[32]);

    /** In the last column, what is encrypted is in angle brackets; it is empty if nothing is. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pin | 1234 | <1234>",
                "database.password | a${b:c} | <a${b:c}>",
                "s3.secret-access-key | x | <x>",
                "apiKey | x | <x>",
                "source.cluster.sasl.jaas.config | x | <x>",
                "url | mongodb://me:p@ss/1@db/shop | <mongodb://me:p@ss/1@db/shop>",
                "url | jdbc:mysql://db/shop?Password=x | <jdbc:mysql://db/shop?Password=x>",
                "url | jdbc:sqlserver://db;password={a;b} | <jdbc:sqlserver://db;password={a;b}>",
                "url | jdbc:oracle:thin:me/x@db | <jdbc:oracle:thin:me/x@db>",
                "url | pg://${env:USER}:x@db | pg://${env:USER}:<x>@db",
                "url | pg://me:two words@db | <pg://me:two words@db>",
                "url | jdbc:oracle:thin:me/two words@db | <jdbc:oracle:thin:me/two words@db>",
                "url | pg://me://x@db | <pg://me://x@db>",
                "url | pg://me:topsecret=1@${env:HOST} | pg://me:<topsecret=1@>${env:HOST}",
                "url | pg://a,pg://me:x@b | <pg://a,pg://me:x@b>",
                "url | pg://db:5432/a?user=${env:U}&password=p@ss | pg://db:5432/a?user=${env:U}&password=<p@ss>",
                "url | pg://${env:HOST}:5432/a?password=p@ss | pg://${env:HOST}:5432/a?password=<p@ss>",
                "url | pg://me:x${env:REST}@db | pg://me:<x>${env:REST}@db",
                "basic.auth.user.info | ${env:USER}:x y | ${env:USER}:<x y>",
                "basic.auth.user.info | ${env:USER}:${env:PASSWORD} |",
                "sasl.jaas.config | M required username=me password=\"${env:P}\"; |",
                "url | pg://me:${file:/a:b}@db |",
                "url | http://a:9200,http://me@b:9200 |",
                "database.password | ${env:DB} |",
                "database.password | '' |",
                "use.token | true |",
                "transforms.a.key | id |",
                "sasl.oauthbearer.token.endpoint.url | https://a/token |",
                "query | SELECT * FROM t WHERE token = 5 |"
            })
    void onlySecretsAreEncryptedAndOnlyOnce(String name, String value, String expected) {
        Map<String, String> once = SecretSettings.encrypt(cipher, "shop", Map.of(name, value), Set.of("pin"));

        String shown = SecretSyntax.REFERENCE
                .matcher(once.get(name))
                .replaceAll(reference -> Matcher.quoteReplacement(cipher.decrypt("shop", name, reference.group(2))
                        .map(secret -> "<" + secret + ">")
                        .orElse(reference.group())));
        assertThat(shown).isEqualTo(expected == null ? value : expected);
        assertThat(SecretSettings.encrypt(cipher, "shop", once, Set.of("pin"))).isEqualTo(once);
    }

    @Test
    void convertersAndTransformsDeclarePasswordsToo() {
        Map<String, String> settings = Map.of(
                "connector.class",
                "A",
                "value.converter",
                "B",
                "transforms.mask.type",
                "C",
                "table.type",
                "D",
                "sluice.secrets",
                "a, b");

        Set<String> passwords = DeclaredPasswords.of(
                        settings,
                        plugin -> CompletableFuture.completedFuture(Json.MAPPER.valueToTree(List.of(
                                Map.of("name", "pin" + plugin, "type", "PASSWORD"),
                                Map.of("name", "host", "type", "STRING")))))
                .toCompletableFuture()
                .join();

        assertThat(passwords)
                .containsExactlyInAnyOrder("pinA", "value.converter.pinB", "transforms.mask.pinC", "a", "b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pg://me:%s@db",
                "jdbc:oracle:thin:me/%s@db",
                "jdbc:x://${env:H};password={a;%s}",
                "${env:M} password='%s'"
            })
    void aPasswordMayHaveAnyLength(String format) {
        Map<String, String> given = Map.of("url", format.formatted("long!".repeat(50_000)));

        assertThat(SecretSettings.encrypt(cipher, "shop", given, Set.of()).get("url"))
                .doesNotContain("long!");
    }
}
