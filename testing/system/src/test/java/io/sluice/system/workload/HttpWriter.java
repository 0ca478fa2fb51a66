/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Writes over REST. */
final class HttpWriter extends SingleWriter {
    HttpWriter(Workload.Options options, List<Endpoints> nodes, Recorder recorder) {
        super("http", options, nodes, recorder);
    }

    @Override
    long write(TopicPartition partition, String value) throws IOException, InterruptedException {
        JsonNode answer = request(
                "POST",
                "/v1/topics/" + partition.topic() + "/records",
                "{\"partition\":%d,\"value\":\"%s\"}".formatted(partition.partition(), value));
        JsonNode offset = answer.findPath("offset");
        assertThat(offset.isNumber()).as("%s has an offset", answer).isTrue();
        return offset.asLong();
    }
}
