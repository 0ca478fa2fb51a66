/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicMetersTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final TopicMeters meters = new TopicMeters(registry, 2);

    private Double bytes(String topic) {
        FunctionCounter counter =
                registry.find("sluice.topic.append.bytes").tag("topic", topic).functionCounter();
        return counter == null ? null : counter.count();
    }

    @Test
    void partitionsOfOneTopicCountTogether() {
        meters.traffic("a").appendedBytes.add(3);
        meters.traffic("a").appendedBytes.add(4);

        assertThat(bytes("a")).isEqualTo(7);
    }

    @Test
    void topicsBeyondTheLimitCountTogether() {
        List.of("a", "b", "c", "d")
                .forEach(topic -> meters.traffic(topic).appendedBytes.add(1));

        assertThat(bytes("a")).isEqualTo(1);
        assertThat(bytes("c")).isNull();
        assertThat(bytes(TopicMeters.OTHERS)).isEqualTo(2);
    }

    @Test
    void aDeletedTopicLeavesNoSeriesAndMakesRoom() {
        List.of("a", "b").forEach(meters::traffic);

        meters.forget(List.of("a", "unknown"));
        meters.traffic("c").appendedBytes.add(5);

        assertThat(bytes("a")).isNull();
        assertThat(bytes("c")).isEqualTo(5);
    }
}
