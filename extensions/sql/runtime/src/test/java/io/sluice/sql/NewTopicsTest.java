/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NewTopicsTest {
    @Test
    void theRetentionOfAWindowAppliesToTheTopicOfItsResult() {
        Planning planning = new Planning(Limits.DEFAULT);

        planning.run("""
                CREATE STREAM s (k STRING KEY, a INT) WITH (kafka_topic = 's1', format = 'JSON');
                CREATE TABLE o AS SELECT k, COUNT(*) FROM s WINDOW TUMBLING (SIZE 1 HOUR, RETENTION 30 DAYS) GROUP BY k
                """);

        assertThat(planning.settingsOf("O"))
                .containsEntry("retention.ms", "2592000000")
                .containsEntry("cleanup.policy", "compact,delete");
    }
}
