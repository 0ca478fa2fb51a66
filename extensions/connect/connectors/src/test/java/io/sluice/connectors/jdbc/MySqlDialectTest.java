/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static io.sluice.connectors.jdbc.MySqlDialect.withLabels;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MySqlDialectTest {
    @Test
    void onlyAMissingLabelThatIsPlainTextIsAdded() {
        assertThat(withLabels("enum('a b')", "b")).isEqualTo("enum('a b','b')");
        assertThat(withLabels("set('a')", "a,b,c")).isEqualTo("set('a','b','c')");
        assertThat(withLabels("enum('a')", "a")).isNull();
        assertThat(withLabels("enum('a')", "")).isNull();
        assertThat(withLabels("enum('a')", "it's")).isNull();
        assertThat(withLabels("enum('a')", "b\\")).isNull();
        assertThat(withLabels("vector(3)", "b")).isNull();
    }
}
