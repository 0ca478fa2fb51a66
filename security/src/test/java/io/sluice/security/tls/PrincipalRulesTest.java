/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.settings.InvalidConfigException;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrincipalRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            DEFAULT; CN=a, O=b; CN=a,O=b
            RULE:^CN=(.*?),OU=Services.*$/$1/; CN=Billing,OU=Services,O=x; Billing
            RULE:CN=(.*),O=(.*)/$1@$2/L; CN=Ann,O=Example; ann@example
            RULE:CN=(.*)/$1/U , DEFAULT; CN=ann; ANN
            RULE:CN=(.*)/$1/U , DEFAULT; O=x; O=x
            RULE:CN=a\\/(.{1,3})/x\\/$1/,DEFAULT; CN=a/b; x/b
            RULE:(.*)/user-$1/; CN=a; user-CN=a
            RULE:CN=admin/admin/; CN=administrator;
            RULE:.*//,DEFAULT; CN=a;
            RULE:CN=([^,+]*),O=Example/$1/; O=CN\\=admin\\,O\\=Example;
            RULE:CN=([^,+]*),O=Example/$1/; CN=admin\\,O\\=Example;
            RULE:CN=([^,+]*),O=Example/$1/; CN=eve,CN=admin,O=Example;
            RULE:CN=([^,+]*),O=Example/$1/; CN=admin+CN=eve,O=Example;
            """)
    void theFirstRuleThatMatchesTheWholeSubjectDecides(String rules, String subject, String user) {
        assertThat(new PrincipalRules("key", rules).userOf(new X500Principal(subject)))
                .isEqualTo(Optional.ofNullable(user));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "default", "RULE:a/b", "RULE:a/b/X", "RULE:(/b/", "RULE:(a)/$2/", "RULE:a/$/", "DEFAULT,x"})
    void aMalformedRuleIsRefusedAtTheStart(String rules) {
        assertThatThrownBy(() -> new PrincipalRules("key", rules))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith("key: ")
                .hasMessageNotContaining("\n");
    }
}
