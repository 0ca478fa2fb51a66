/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class ClassAliasesTest {
    private static final String AVRO = "io.confluent.connect.avro.AvroConverter";

    @Test
    void aPluginKeepsItsNames() {
        assertThat(ClassAliases.besides(Set.of(AVRO))).doesNotContainKeys(AVRO, "AvroConverter");
        assertThat(ClassAliases.besides(Set.of("org.example.AvroConverter")))
                .containsKeys(AVRO, "JsonSchemaConverter")
                .doesNotContainKey("AvroConverter");
    }
}
