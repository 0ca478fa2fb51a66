/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingClassTest {
    @ParameterizedTest
    @CsvSource({
        "FileStreamSink, install file'",
        "io.confluent.connect.jdbc.JdbcSinkConnector, install jdbc'",
        "io.sluice.connectors.mongodb.MongoSinkConnector, install mongodb'",
        "io.debezium.connector.jdbc.JdbcSinkConnector, install io.debezium:debezium-connector-jdbc:VERSION'",
        "io.debezium.transforms.ExtractNewRecordState, install postgres'",
        "io.confluent.connect.jdbc.JdbcSourceConnector, create --from",
        "io.aiven.kafka.connect.s3.AivenKafkaConnectS3SinkConnector, --to s3://",
        "io.confluent.connect.transforms.Drop$Key, install FILE",
        "org.example.$1, Check the name"
    })
    void aClassGetsItsRemedy(String name, String remedy) {
        assertThat(MissingClass.remedy(name)).contains(remedy).hasLineCount(1);
    }
}
