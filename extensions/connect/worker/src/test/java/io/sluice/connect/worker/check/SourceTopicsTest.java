/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.mirror.MirrorHeartbeatTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceTopicsTest {
    @ParameterizedTest
    @CsvSource({
        "io.sluice.connectors.mongodb.MongoSourceTask, true",
        "io.sluice.connectors.mongodb.MongoSourceConnector, true",
        "MongoSource, true",
        "io.debezium.connector.postgresql.PostgresConnectorTask, true",
        "io.debezium.connector.sqlserver.SqlServerConnectorTask, true",
        "MySql, true",
        "io.debezium.connector.jdbc.JdbcSinkConnector, false",
        "io.sluice.connectors.mongodb.MongoSinkConnector, false",
        "org.apache.kafka.connect.mirror.MirrorSourceTask, false"
    })
    void everySourceOfTablesOrCollectionsKeepsItsTopics(String className, boolean keeps) {
        assertThat(SourceTopics.copiesTables(className)).isEqualTo(keeps);
        assertThat(SourceTopics.withDefaults(Map.of("connector.class", className))
                        .get("topic.creation.default.retention.ms"))
                .isEqualTo(keeps ? "-1" : null);
    }

    @Test
    void eachTopicThatATaskWritesToIsReportedOnce() throws InterruptedException {
        List<String> reported = new ArrayList<>();
        var task = new FirstWrites(new MirrorHeartbeatTask(), (settings, topic) -> reported.add(topic));

        task.commitRecord(null, null);
        for (String topic : List.of("orders", "stock", "orders")) {
            task.commitRecord(null, new RecordMetadata(new TopicPartition(topic, 0), 0, 0, 0, 0, 0));
        }

        assertThat(reported).containsExactly("orders", "stock");
    }
}
